"""Measure how faults and maintenance affect clients, with a load generator that verifies every response."""

from __future__ import annotations

// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"fmt"
	"net/http"
	"reflect"
	"strings"

	"gopkg.in/yaml.v3"
)

// checkJobDefinition rejects what a job would ignore, and so act on more objects: an unknown field, a negative age,
// or an expiry's filter without a value.
func checkJobDefinition(text []byte) error {
	var definition any
	err := yaml.Unmarshal(text, &definition)
	if err == nil {
		err = checkJobFields("", definition, reflect.TypeFor[BatchJobRequest]())
	}
	if err != nil {
		return invalidJob(err)
	}
	return nil
}

func invalidJob(err error) error {
	return batchReplicationJobError{Code: "InvalidArgument", Description: err.Error(), HTTPStatusCode: http.StatusBadRequest}
}

// widensExpiry says whether a field is written without a value, so that the job would delete more.
// MinIO's own template has an empty purge, and "" is the usual prefix of a whole bucket.
func widensExpiry(path string, value any) bool {
	if path != ".expire.prefix" && !strings.HasPrefix(path, ".expire.rules.") || path == ".expire.rules.purge" {
		return false
	}
	switch value := value.(type) {
	case string:
		return value == "" && path != ".expire.prefix" && !strings.HasSuffix(path, ".value")
	case []any:
		return len(value) == 0
	case map[string]any:
		return len(value) == 0
	}
	return value == nil
}

func checkJobFields(path string, value any, kind reflect.Type) error {
	if widensExpiry(path, value) {
		return fmt.Errorf("%s is empty, so it would protect no object: give it a value, or remove it", path[1:])
	}
	for kind.Kind() == reflect.Pointer || kind.Kind() == reflect.Slice {
		kind = kind.Elem()
	}
	switch value := value.(type) {
	case string:
		if (strings.HasSuffix(path, ".olderThan") || strings.HasSuffix(path, ".newerThan")) && strings.HasPrefix(value, "-") {
			return fmt.Errorf("%s is %s: remove the sign", path[1:], value)
		}
	case []any:
		for _, item := range value {
			if err := checkJobFields(path, item, kind); err != nil {
				return err
			}
		}
	case map[string]any:
		for name, item := range value {
			field, known := jobField(kind, name)
			if !known {
				return fmt.Errorf("%s is not a field of a batch job: correct or remove it", (path + "." + name)[1:])
			}
			if err := checkJobFields(path+"."+name, item, field); err != nil {
				return err
			}
		}
	}
	return nil
}

func jobField(kind reflect.Type, name string) (reflect.Type, bool) {
	if kind == reflect.TypeFor[BatchKeyRotateFilter]() && name == kmsKeyField {
		return reflect.TypeFor[string](), true
	}
	for i := 0; kind.Kind() == reflect.Struct && i < kind.NumField(); i++ {
		if tag, _, _ := strings.Cut(kind.Field(i).Tag.Get("yaml"), ","); tag == name {
			return kind.Field(i).Type, true
		}
	}
	return nil, false
}

// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"io"
	"slices"
	"sync"
)

// sweepFault makes one call of one drive fail. If it lasts, all later calls of that drive fail, too.
type sweepFault struct {
	drive, call int
	err         error
	performed   bool // The drive carries the call out, and its response is lost.
	lasts       bool
}

// sweepInjector is shared by the drives of a cluster.
type sweepInjector struct {
	mu    sync.Mutex
	fault sweepFault
	calls int
	hit   string
}

// arm replaces the fault. It returns the method that the previous one has hit, if any.
func (in *sweepInjector) arm(fault sweepFault) (hit string) {
	in.mu.Lock()
	defer in.mu.Unlock()
	hit, in.fault, in.calls, in.hit = in.hit, fault, 0, ""
	return hit
}

func (in *sweepInjector) next(drive int, method string) (perform bool, err error) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.fault.err == nil || drive != in.fault.drive {
		return true, nil
	}
	switch in.calls++; {
	case in.calls == in.fault.call:
		in.hit = method
		return in.fault.performed, in.fault.err
	case in.calls > in.fault.call && in.fault.lasts:
		return false, in.fault.err
	}
	return true, nil
}

type sweepDrive struct {
	StorageAPI
	number   int
	injector *sweepInjector
}

func sweepCall[T any](d sweepDrive, method string, call func() (T, error)) (none T, _ error) {
	perform, err := d.injector.next(d.number, method)
	if err == nil {
		return call()
	}
	if perform {
		result, failure := call()
		if stream, ok := any(result).(io.Closer); ok && failure == nil {
			stream.Close()
		}
	}
	return none, err
}

func (d sweepDrive) do(method string, call func() error) error {
	_, err := sweepCall(d, method, func() (bool, error) { return true, call() })
	return err
}

func (d sweepDrive) DeleteVersions(ctx context.Context, volume string, versions []FileInfoVersions, opts DeleteOptions) []error {
	errs, err := sweepCall(d, "DeleteVersions", func() ([]error, error) { return d.StorageAPI.DeleteVersions(ctx, volume, versions, opts), nil })
	if err != nil {
		return slices.Repeat([]error{err}, len(versions))
	}
	return errs
}

func (d sweepDrive) StatVol(ctx context.Context, volume string) (VolInfo, error) {
	return sweepCall(d, "StatVol", func() (VolInfo, error) { return d.StorageAPI.StatVol(ctx, volume) })
}

func (d sweepDrive) WalkDir(ctx context.Context, opts WalkDirOptions, wr io.Writer) error {
	return d.do("WalkDir", func() error { return d.StorageAPI.WalkDir(ctx, opts, wr) })
}

func (d sweepDrive) DeleteVersion(ctx context.Context, volume, path string, fi FileInfo, forceDelMarker bool, opts DeleteOptions) error {
	return d.do("DeleteVersion", func() error { return d.StorageAPI.DeleteVersion(ctx, volume, path, fi, forceDelMarker, opts) })
}

func (d sweepDrive) DeleteBulk(ctx context.Context, volume string, paths ...string) error {
	return d.do("DeleteBulk", func() error { return d.StorageAPI.DeleteBulk(ctx, volume, paths...) })
}

func (d sweepDrive) WriteMetadata(ctx context.Context, origvolume, volume, path string, fi FileInfo) error {
	return d.do("WriteMetadata", func() error { return d.StorageAPI.WriteMetadata(ctx, origvolume, volume, path, fi) })
}

func (d sweepDrive) UpdateMetadata(ctx context.Context, volume, path string, fi FileInfo, opts UpdateMetadataOpts) error {
	return d.do("UpdateMetadata", func() error { return d.StorageAPI.UpdateMetadata(ctx, volume, path, fi, opts) })
}

func (d sweepDrive) ReadVersion(ctx context.Context, origvolume, volume, path, versionID string, opts ReadOptions) (FileInfo, error) {
	return sweepCall(d, "ReadVersion", func() (FileInfo, error) {
		return d.StorageAPI.ReadVersion(ctx, origvolume, volume, path, versionID, opts)
	})
}

func (d sweepDrive) ReadXL(ctx context.Context, volume, path string, readData bool) (RawFileInfo, error) {
	return sweepCall(d, "ReadXL", func() (RawFileInfo, error) { return d.StorageAPI.ReadXL(ctx, volume, path, readData) })
}

func (d sweepDrive) RenameData(ctx context.Context, srcVolume, srcPath string, fi FileInfo, dstVolume, dstPath string, opts RenameOptions) (RenameDataResp, error) {
	return sweepCall(d, "RenameData", func() (RenameDataResp, error) {
		return d.StorageAPI.RenameData(ctx, srcVolume, srcPath, fi, dstVolume, dstPath, opts)
	})
}

func (d sweepDrive) ListDir(ctx context.Context, origvolume, volume, dirPath string, count int) ([]string, error) {
	return sweepCall(d, "ListDir", func() ([]string, error) { return d.StorageAPI.ListDir(ctx, origvolume, volume, dirPath, count) })
}

func (d sweepDrive) AppendFile(ctx context.Context, volume string, path string, buf []byte) error {
	return d.do("AppendFile", func() error { return d.StorageAPI.AppendFile(ctx, volume, path, buf) })
}

func (d sweepDrive) CreateFile(ctx context.Context, origvolume, volume, path string, size int64, reader io.Reader) error {
	return d.do("CreateFile", func() error { return d.StorageAPI.CreateFile(ctx, origvolume, volume, path, size, reader) })
}

func (d sweepDrive) ReadFileStream(ctx context.Context, volume, path string, offset, length int64) (io.ReadCloser, error) {
	return sweepCall(d, "ReadFileStream", func() (io.ReadCloser, error) { return d.StorageAPI.ReadFileStream(ctx, volume, path, offset, length) })
}

func (d sweepDrive) RenameFile(ctx context.Context, srcVolume, srcPath, dstVolume, dstPath string) error {
	return d.do("RenameFile", func() error { return d.StorageAPI.RenameFile(ctx, srcVolume, srcPath, dstVolume, dstPath) })
}

func (d sweepDrive) RenamePart(ctx context.Context, srcVolume, srcPath, dstVolume, dstPath string, meta []byte, skipParent string) error {
	return d.do("RenamePart", func() error {
		return d.StorageAPI.RenamePart(ctx, srcVolume, srcPath, dstVolume, dstPath, meta, skipParent)
	})
}

func (d sweepDrive) CheckParts(ctx context.Context, volume string, path string, fi FileInfo) (*CheckPartsResp, error) {
	return sweepCall(d, "CheckParts", func() (*CheckPartsResp, error) { return d.StorageAPI.CheckParts(ctx, volume, path, fi) })
}

func (d sweepDrive) Delete(ctx context.Context, volume string, path string, opts DeleteOptions) error {
	return d.do("Delete", func() error { return d.StorageAPI.Delete(ctx, volume, path, opts) })
}

func (d sweepDrive) VerifyFile(ctx context.Context, volume, path string, fi FileInfo) (*CheckPartsResp, error) {
	return sweepCall(d, "VerifyFile", func() (*CheckPartsResp, error) { return d.StorageAPI.VerifyFile(ctx, volume, path, fi) })
}

func (d sweepDrive) StatInfoFile(ctx context.Context, volume, path string, glob bool) ([]StatInfo, error) {
	return sweepCall(d, "StatInfoFile", func() ([]StatInfo, error) { return d.StorageAPI.StatInfoFile(ctx, volume, path, glob) })
}

func (d sweepDrive) ReadParts(ctx context.Context, bucket string, partMetaPaths ...string) ([]*ObjectPartInfo, error) {
	return sweepCall(d, "ReadParts", func() ([]*ObjectPartInfo, error) { return d.StorageAPI.ReadParts(ctx, bucket, partMetaPaths...) })
}

func (d sweepDrive) CleanAbandonedData(ctx context.Context, volume string, path string) error {
	return d.do("CleanAbandonedData", func() error { return d.StorageAPI.CleanAbandonedData(ctx, volume, path) })
}

func (d sweepDrive) WriteAll(ctx context.Context, volume string, path string, b []byte) error {
	return d.do("WriteAll", func() error { return d.StorageAPI.WriteAll(ctx, volume, path, b) })
}

func (d sweepDrive) ReadAll(ctx context.Context, volume string, path string) ([]byte, error) {
	return sweepCall(d, "ReadAll", func() ([]byte, error) { return d.StorageAPI.ReadAll(ctx, volume, path) })
}

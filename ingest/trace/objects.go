package trace

import (
	"strings"

	"headwater/ingest/application"
	"headwater/ingest/naming"
)

// objectMethods has what the methods of S3 do with the content of objects. The others move no data.
var objectMethods = map[string]direction{
	"GetObject": reading, "SelectObjectContent": reading,
	"PutObject": writing, "CreateMultipartUpload": writing, "UploadPart": writing, "CompleteMultipartUpload": writing,
	"CopyObject": writing, "UploadPartCopy": writing,
}

// callsObjectStore reports whether a client's span is that of a call to S3.
func (a *attributes) callsObjectStore() bool {
	return a.bucket != "" || a.rpcSystem == "aws-api" && strings.HasPrefix(strings.ToUpper(a.rpcName()), "S3/")
}

// objectAccesses returns what such a span uses: the folder of its object, named as jobs name it.
func (a *attributes) objectAccesses() (list []access) {
	d := objectMethods[a.rpcMethod[strings.LastIndexByte(a.rpcMethod, '/')+1:]]
	switch {
	case d == unclear:
		return nil
	case a.bucket == "":
		return unclear.appendAccesses(nil, access{store: application.Store{Namespace: "s3", Name: "(unknown objects)"}})
	}
	list = d.appendAccesses(list, folderAccess(a.bucket, a.objectKey))
	source, _, _ := strings.Cut(strings.TrimPrefix(a.copySource, "/"), "?")
	if bucket, key, ok := strings.Cut(source, "/"); ok {
		list = reading.appendAccesses(list, folderAccess(bucket, key))
	}
	return list
}

// folderAccess returns the access to the folder of an object, up to the first part that is a partition or an ID.
func folderAccess(bucket, key string) access {
	folder := key[:max(0, strings.LastIndexByte(key, '/'))]
	folder, _, _ = strings.Cut(application.FoldPath(clean(folder)), "/{id}")
	namespace, name := naming.Location(naming.DataSet("s3://" + clean(bucket) + folder))
	return access{store: canonical(application.Store{Namespace: namespace, Name: name, Kind: "FILE"})}
}

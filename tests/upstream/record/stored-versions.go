// Records how kube-apiserver reads objects that were stored in another version than today's.
//
// Arguments: storage.json, and a file with one object per line. An empty object of every other stored kind and version
// of upstream's scheme is added, without a result.
package main

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kjson "k8s.io/apimachinery/pkg/runtime/serializer/json"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	_ "k8s.io/kubernetes/pkg/apis/admissionregistration/install"
	_ "k8s.io/kubernetes/pkg/apis/apiserverinternal/install"
	_ "k8s.io/kubernetes/pkg/apis/apps/install"
	_ "k8s.io/kubernetes/pkg/apis/autoscaling/install"
	_ "k8s.io/kubernetes/pkg/apis/batch/install"
	_ "k8s.io/kubernetes/pkg/apis/certificates/install"
	_ "k8s.io/kubernetes/pkg/apis/coordination/install"
	_ "k8s.io/kubernetes/pkg/apis/core/install"
	_ "k8s.io/kubernetes/pkg/apis/discovery/install"
	_ "k8s.io/kubernetes/pkg/apis/events/install"
	_ "k8s.io/kubernetes/pkg/apis/extensions/install"
	_ "k8s.io/kubernetes/pkg/apis/flowcontrol/install"
	_ "k8s.io/kubernetes/pkg/apis/lifecycle/install"
	_ "k8s.io/kubernetes/pkg/apis/networking/install"
	_ "k8s.io/kubernetes/pkg/apis/node/install"
	_ "k8s.io/kubernetes/pkg/apis/policy/install"
	_ "k8s.io/kubernetes/pkg/apis/rbac/install"
	_ "k8s.io/kubernetes/pkg/apis/resource/install"
	_ "k8s.io/kubernetes/pkg/apis/scheduling/install"
	_ "k8s.io/kubernetes/pkg/apis/storage/install"
	_ "k8s.io/kubernetes/pkg/apis/storagemigration/install"
)

type recording struct {
	StorageVersion string          `json:"storageVersion"`
	JSON           json.RawMessage `json:"json"`
	Protobuf       []byte          `json:"protobuf"`
	Read           json.RawMessage `json:"read,omitempty"`
}

var scheme = legacyscheme.Scheme
var asJSON = kjson.NewSerializerWithOptions(kjson.DefaultMetaFactory, scheme, scheme, kjson.SerializerOptions{Strict: true})
var storage map[string]struct{ StorageVersion string }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func storageVersion(kind schema.GroupVersionKind) string {
	groups := []string{kind.Group}
	if kind.Group == "extensions" {
		groups = []string{"apps", "networking.k8s.io"}
	}
	for _, group := range groups {
		if row, stored := storage[kind.Kind+"."+group]; stored {
			return row.StorageVersion
		}
	}
	return ""
}

func record(text []byte, withResult bool) {
	object := must(runtime.Decode(asJSON, text))
	one := recording{StorageVersion: storageVersion(object.GetObjectKind().GroupVersionKind()), JSON: text,
		Protobuf: must(runtime.Encode(protobuf.NewSerializer(scheme, scheme), object))}
	if withResult {
		target := must(schema.ParseGroupVersion(one.StorageVersion))
		internal := must(runtime.Decode(legacyscheme.Codecs.UniversalDecoder(), one.Protobuf))
		one.Read = must(runtime.Encode(legacyscheme.Codecs.LegacyCodec(target), internal))
	}
	must(0, json.NewEncoder(os.Stdout).Encode(one))
}

func main() {
	must(0, json.Unmarshal(must(os.ReadFile(os.Args[1])), &storage))
	for line := range bytes.Lines(must(os.ReadFile(os.Args[2]))) {
		record(bytes.TrimSpace(line), true)
	}
	var empty []string
	for kind := range scheme.AllKnownTypes() {
		version := kind.GroupVersion().String()
		if stored := storageVersion(kind); stored != "" && stored != version && !strings.HasSuffix(version, runtime.APIVersionInternal) {
			empty = append(empty, `{"apiVersion":"`+version+`","kind":"`+kind.Kind+`","metadata":{"name":"x"}}`)
		}
	}
	slices.Sort(empty)
	for _, text := range empty {
		record([]byte(text), false)
	}
}

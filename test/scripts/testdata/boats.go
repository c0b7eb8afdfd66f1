package v1

import (
	v1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// +enum
type Rig string

// +enum
type FormerRig = Rig

const (
	RigSloop Rig = "v1.example//sloop" // not a part of the value
	RigKetch     = Rig("Ketch")
	RigNone      = Rig(v1.Nothing)
	MastsMax     = 3
)

// +structType=atomic

// Boat has each kind of field.
type Boat struct {
	v1.TypeMeta   `json:",inline"`
	v1.ObjectMeta `json:"metadata,omitempty" protobuf:"bytes,1,opt,name=metadata"`
	// +optional
	// +default=ref(RigKetch)
	Rig *Rig `json:"rig" protobuf:"bytes,2,opt,name=rig"`
	/*
		Removed string `json:"removed"`
	*/
	// +listType=map
	// +listMapKey=kind
	// +listMapKey=sail
	Drives []Drive `json:"drives" patchStrategy:"merge" patchMergeKey:"kind" protobuf:"bytes,14,rep,name=drives"`
	// +required
	// +mapType=atomic
	Cargo map[string]interface{} `json:"cargo,omitempty"`
	Cache []byte                 `json:"-"`
	mutex int
}

// +union
type Drive struct {
	// +unionDiscriminator
	Kind string `json:"kind"`
	// +default=0
	SailArea int32 `json:"sail,omitempty"`
}

type Floater interface {
	Float() error
}

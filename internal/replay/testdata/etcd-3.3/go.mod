module dlock-adapters/etcd

go 1.26.0

require (
	github.com/coreos/etcd v3.3.13+incompatible
	github.com/gogo/protobuf v1.3.2
	google.golang.org/grpc v1.26.0
)

require (
	github.com/golang/protobuf v1.3.2 // indirect
	golang.org/x/net v0.0.0-20201021035429-f5854403a974 // indirect
	golang.org/x/sys v0.0.0-20200930185726-fdedc70b468f // indirect
	golang.org/x/text v0.3.3 // indirect
	google.golang.org/genproto v0.0.0-20190819201941-24fa4b261c55 // indirect
)

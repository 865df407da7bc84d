// PBFT speaks of replicas, digests and requests in the words of the room below, and hands them on: whoever imports PBFT
// can name what its messages hold.
@_exported public import Replication

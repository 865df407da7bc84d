// PBFT messages contain types from the Replication module, such as replica IDs, digests and
// requests. Re-exporting makes those types available to code that imports only PBFT.
@_exported public import Replication

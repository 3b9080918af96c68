/**
 * Implements {@code KeyValueStore} on RocksDB. {@code RocksStore} opens one database directory with the
 * {@code RocksSettings}, after {@code DatabaseOrigin} has checked that raftns wrote it. {@code RocksFormat} tells a
 * database that is too new from a damaged one. No other package of this module imports {@code org.rocksdb}.
 *
 * <p>One thread writes; any thread reads.
 */
package io.github.raftns.store.rocksdb;

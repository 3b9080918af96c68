package io.github.raftns.e2e.soak;

import java.util.List;

/**
 * Lists the resources that must level off, and by how much the last third of a run may exceed the middle one.
 * The first third is for warming up: in it, every node leads twice, and what is kept for ten minutes begins to expire.
 */
enum Resource {
    /**
     * Some small, bounded structures fill late: JRaft's metric samples, the events, and the data versions of departed
     * brokers. A third of an hour has about 1,500 each of topics and agents, and more writes, so this finds a leak of
     * over 350 bytes for each of one kind.
     */
    HEAP("heap_kib", 512),

    /** Pools start threads on demand. One for each client, retired broker, snapshot or minute would be 20 or more. */
    THREADS("threads", 10),

    /** Clients move between nodes, and the number of RocksDB's files varies. A leak would again be 20 or more. */
    DESCRIPTORS("descriptors", 15),

    /**
     * RocksDB lets the write-ahead log of the Raft log grow to 64 MiB whatever was truncated, and then deletes it. At 2.8
     * MiB a minute that cycle takes 23 minutes, and longer on a busy machine, so thirds cannot be compared. Instead it
     * must have shrunk once, and never exceed that limit by more than a memtable of 16 MiB.
     */
    WAL("wal_kib", 80 << 10),

    /**
     * These are the other files of the Raft log. The entries of one memtable may wait for a compaction. A log that is
     * never truncated would grow by 56 MiB in a third of an hour.
     */
    LOG("log_kib", 16 << 10),

    /**
     * Each snapshot flushes the state, whose write-ahead log has less than 1 MiB by then. Up to four table files of 0.4
     * MiB wait for a compaction, and the events grow to about 1 MiB in an hour. Table files that are never deleted would
     * add over 20 MiB.
     */
    STATE("state_kib", 4 << 10),

    /** A snapshot has the table files of the state, and no write-ahead log. */
    SNAPSHOTS("snapshots_kib", 3 << 10),

    /** These files have a line for each peer at most, so only the rounding may differ. */
    META("meta_kib", 1),

    /**
     * This is the rest of the data directory, whose files have a line for each present broker at most. A line for each
     * former address would add over 5 KiB.
     */
    OTHER_FILES("other_files_kib", 1);

    static final List<Resource> ON_DISK = List.of(WAL, LOG, STATE, SNAPSHOTS, META, OTHER_FILES);

    final String column;
    final long tolerance;

    Resource(String column, long tolerance) {
        this.column = column;
        this.tolerance = tolerance;
    }
}

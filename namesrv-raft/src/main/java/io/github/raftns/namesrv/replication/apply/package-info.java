/** To be described. */
package io.github.raftns.namesrv.replication.apply;

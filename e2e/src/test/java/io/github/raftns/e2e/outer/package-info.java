/** Tests the outer port with stock brokers, and with clients on a host from which the registered addresses are silent. */
package io.github.raftns.e2e.outer;

/** To be described. */
package io.github.raftns.bench.lab.rocketmq;

/** Reads and writes the JSON of RocketMQ's servers and files. */
package io.github.raftns.cli.json;

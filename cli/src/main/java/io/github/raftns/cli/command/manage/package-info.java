/**
 * Implements the commands that manage the cluster: {@code member}, {@code leader}, {@code backup}, {@code recover} and
 * {@code upgrade}.
 */
package io.github.raftns.cli.command.manage;

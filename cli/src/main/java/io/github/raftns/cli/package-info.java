/**
 * Starts the command line {@code ns}. {@code NsMain} parses the arguments, and runs a command of one of the packages
 * below {@code cli.command}. This package also has the commands about {@code ns} itself, and the messages about wrong
 * usage.
 */
package io.github.raftns.cli;

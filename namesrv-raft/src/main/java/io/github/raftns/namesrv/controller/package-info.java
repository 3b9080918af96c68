/** To be described. */
package io.github.raftns.namesrv.controller;

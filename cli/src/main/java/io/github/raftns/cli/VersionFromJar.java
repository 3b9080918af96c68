package io.github.raftns.cli;

import picocli.CommandLine.IVersionProvider;

/** Reads the version that the build wrote into the jar. */
final class VersionFromJar implements IVersionProvider {
    VersionFromJar() {}

    @Override
    public String[] getVersion() {
        String version = VersionFromJar.class.getPackage().getImplementationVersion();
        return new String[] {"ns " + (version == null ? "(not run from its jar)" : version)};
    }
}

package io.github.raftns.namesrv.config;

/** Holds a key with the text that one source gives it. */
record Assignment(String key, String text, Origin origin) {
    /** Returns the line that {@code mqnamesrv -p} prints for it, with a secret masked. */
    @Override
    public String toString() {
        return key + "=" + Secrets.masked(key, text);
    }
}

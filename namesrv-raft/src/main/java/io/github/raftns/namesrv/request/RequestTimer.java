package io.github.raftns.namesrv.request;

/** Chooses how many requests are timed, and takes their durations. Any thread; never blocks. */
public interface RequestTimer {
    /** Returns n if, on average, one in n requests with this code is to be timed. */
    int samplingInterval(int code);

    /** Records the duration of one sampled request, which represents the given number of requests. */
    void record(int code, long nanos, int requests);
}

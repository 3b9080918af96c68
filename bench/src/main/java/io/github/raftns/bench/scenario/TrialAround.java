package io.github.raftns.bench.scenario;

/** Delegates to another trial, so that a subclass can override one step. */
abstract class TrialAround implements Scenario.Trial {
    private final Scenario.Trial trial;

    TrialAround(Scenario.Trial trial) {
        this.trial = trial;
    }

    @Override
    public void warmUp(Pace pace) throws InterruptedException {
        trial.warmUp(pace);
    }

    @Override
    public Figures measure(Pace pace) throws InterruptedException {
        return trial.measure(pace);
    }

    @Override
    public void close() {
        trial.close();
    }
}

package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.command.Intent;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.leadership.LeaderDesk;
import io.github.raftns.namesrv.leadership.ReportReply;
import io.github.raftns.namesrv.leadership.SignsOfLife;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A leader's desk whose words the test gives. Test thread. */
public final class ScriptedDesk implements LeaderDesk {
    private final List<Intent> intents = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> words = new ArrayList<>();

    /** As they came. */
    public List<Intent> intents() {
        return List.copyOf(intents);
    }

    public void answerLast(Outcome outcome) {
        words.get(words.size() - 1).complete(outcome);
    }

    @Override
    public CompletionStage<Outcome> handle(Intent intent) {
        intents.add(intent);
        CompletableFuture<Outcome> word = new CompletableFuture<>();
        words.add(word);
        return word;
    }

    @Override
    public ReportReply heard(SignsOfLife signs) {
        throw new AssertionError("nobody reports here");
    }
}

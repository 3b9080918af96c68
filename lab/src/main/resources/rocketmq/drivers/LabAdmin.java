package io.github.raftns.lab.driver;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.rocketmq.tools.command.MQAdminStartup;

/**
 * Runs the commands of mqadmin, one after another, in one process: a process each would take seconds.
 * Arguments: a file with one command a line, its words separated by tabs; seconds that one command may take.
 * Prints for each: BEGIN and its number; all it printed, each line behind a bar; END, its number, and how it ended.
 * A line that begins with "until" or "unless" and a text repeats the command after it, against each address of a list of NameServers
 * by itself, until what it prints holds that text, or does not.
 * Compiled at run time against the RocketMQ version it runs on.
 */
public final class LabAdmin {
    private static final PrintStream OUT = System.out;

    private LabAdmin() {}

    public static void main(String[] args) throws Exception {
        long millisMax = Long.parseLong(args[1]) * 1_000;
        List<String> commands = Files.readAllLines(Path.of(args[0]), StandardCharsets.UTF_8);
        loadClasses(commands.get(0).split("\t"), millisMax);
        for (int i = 0; i < commands.size(); i++) {
            String[] words = commands.get(i).split("\t");
            Ended ended;
            if (words[0].equals("until") || words[0].equals("unless")) {
                ended = repeated(
                        words[0].equals("until"), words[1], Arrays.copyOfRange(words, 2, words.length), millisMax);
            } else {
                ended = run(words, millisMax);
            }
            OUT.println("BEGIN " + i);
            for (String line : ended.printed().split("\n", -1)) {
                OUT.println("|" + line);
            }
            OUT.println("END " + i + " " + ended.how());
            OUT.flush();
        }
        OUT.println("DONE");
        OUT.flush();
        Runtime.getRuntime().halt(0);
    }

    /**
     * On a busy machine the first request of a process can spend all its five seconds on that. So the first is a question
     * to the NameServers of the first command, and nobody wants its answer.
     */
    private static void loadClasses(String[] first, long millisMax) throws Exception {
        run(new String[] {"topicList", "-n", first[Arrays.asList(first).indexOf("-n") + 1]}, millisMax);
    }

    /** What a command printed and how it ended. A class and no record: it is compiled for whatever runs it. */
    private static final class Ended {
        private final String printed;
        private final String how;

        Ended(String printed, String how) {
            this.printed = printed;
            this.how = how;
        }

        String printed() {
            return printed;
        }

        String how() {
            return how;
        }
    }

    private static Ended repeated(boolean wanted, String text, String[] words, long millisMax) throws Exception {
        long deadline = System.nanoTime() + 60_000_000_000L;
        int list = Arrays.asList(words).indexOf("-n") + 1;
        for (String address : words[list].split(";")) {
            String[] one = words.clone();
            one[list] = address;
            while (run(one, millisMax).printed().contains(text) != wanted) {
                if (System.nanoTime() > deadline) {
                    return new Ended(address + " did not come to it", "unfinished");
                }
                Thread.sleep(200);
            }
        }
        return new Ended("", "returned");
    }

    @SuppressWarnings("IllegalCatch") // how the command ends is the result, whatever it throws
    private static Ended run(String[] words, long millisMax) throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream capture = new PrintStream(printed, true, "UTF-8");
        System.setOut(capture);
        System.setErr(capture);
        String[] how = {"unfinished"};
        Thread command = new Thread(() -> {
            try {
                MQAdminStartup.main0(words, null);
                how[0] = "returned";
            } catch (Throwable failure) {
                how[0] = "threw " + failure.getClass().getName();
            }
        });
        command.setDaemon(true);
        command.start();
        command.join(millisMax);
        return new Ended(printed.toString("UTF-8"), how[0]);
    }
}

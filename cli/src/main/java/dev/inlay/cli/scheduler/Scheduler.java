package dev.inlay.cli.scheduler;

import java.io.IOException;
import java.util.List;

/** What a subcommand can ask of a scheduler, whether it is a program or part of an application. Each instance serves one request. */
interface Scheduler {

    /** What the requests apply to, for messages. */
    String scope(char quote);

    /** @param action {@code list} with a kind, or {@code get} with names */
    List<ScheduledJob> jobs(String action, List<String> arguments) throws IOException;

    List<FailedTrigger> failedTriggers() throws IOException;

    /**
     * Returns the number of jobs or triggers that the action has changed.
     *
     * @param action {@code delete}, {@code delete-all}, {@code retry-failed} or {@code discard-failed}
     */
    long change(String action, List<String> arguments) throws IOException;
}

package dev.inlay.internal.job.control;

import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.job.store.RetentionRules;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.job.TaskCount;
import dev.inlay.job.TaskPage;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;

/** An operation on the jobs of one application. Its name and the JSON of its request and reply are the protocol of the control plane. */
public record ControlCall<Q, A>(
        String name, Class<Q> requestType, Class<A> replyType, BiFunction<ApplicationStore, Q, Mono<A>> operation) {

    public static final ControlCall<String, Boolean> PAUSE =
            new ControlCall<>("Pause", String.class, Boolean.class, PausedNames::pause);
    public static final ControlCall<String, Boolean> RESUME =
            new ControlCall<>("Resume", String.class, Boolean.class, PausedNames::resume);
    public static final ControlCall<String, String[]> PAUSED =
            new ControlCall<>("Paused", String.class, String[].class, PausedNames::list);
    public static final ControlCall<String, Boolean> RUN_NOW =
            new ControlCall<>("RunNow", String.class, Boolean.class, JobCommands::runNow);
    public static final ControlCall<CancelRequest, Boolean> CANCEL =
            new ControlCall<>("Cancel", CancelRequest.class, Boolean.class, JobCommands::cancel);
    public static final ControlCall<String, Boolean> CANCEL_RUN =
            new ControlCall<>("CancelRun", String.class, Boolean.class, JobCommands::cancelRun);
    public static final ControlCall<TriggerRef, Boolean> MAY_START =
            new ControlCall<>("MayStart", TriggerRef.class, Boolean.class, JobCommands::mayStart);
    public static final ControlCall<StartRate, StartRate.Grant> TAKE_STARTS =
            new ControlCall<>("TakeStarts", StartRate.class, StartRate.Grant.class, (store, rate) -> rate.take(store));
    public static final ControlCall<RunReport, String[]> REPORT =
            new ControlCall<>("Report", RunReport.class, String[].class, RunningJobs::report);
    public static final ControlCall<RunQuery, JobStatus> STATUS =
            new ControlCall<>("Status", RunQuery.class, JobStatus.class, JobQueries::status);
    public static final ControlCall<RunQuery, JobMethodStatus> METHOD_STATUS =
            new ControlCall<>("MethodStatus", RunQuery.class, JobMethodStatus.class, JobQueries::methodStatus);
    public static final ControlCall<RunQuery, JobRun[]> RUNS =
            new ControlCall<>("Runs", RunQuery.class, JobRun[].class, JobQueries::runs);

    public static final ControlCall<Integer, JobRun[]> RUNNING =
            new ControlCall<>("Running", Integer.class, JobRun[].class, JobQueries::running);
    public static final ControlCall<MethodSummary.Query, MethodSummary> SUMMARY =
            new ControlCall<>("Summary", MethodSummary.Query.class, MethodSummary.class, MethodSummary::read);
    public static final ControlCall<JobSearch, JobSearch.Page> SEARCH = new ControlCall<>(
            "Search", JobSearch.class, JobSearch.Page.class, (store, search) -> search.execute(store));

    public static final ControlCall<String, String> READ_CONTRACT = new ControlCall<>(
            "ReadContract", String.class, String.class, (store, none) -> ContractDocument.read(store));
    public static final ControlCall<ContractDocument.Replacement, Boolean> REPLACE_CONTRACT = new ControlCall<>(
            "ReplaceContract", ContractDocument.Replacement.class, Boolean.class, ContractDocument::replace);
    public static final ControlCall<String, JobPosition> POSITION =
            new ControlCall<>("Position", String.class, JobPosition.class, JobPosition::read);

    public static final ControlCall<JobRetirement, Boolean> RETIRE =
            new ControlCall<>("Retire", JobRetirement.class, Boolean.class, JobRetirement::execute);
    public static final ControlCall<Follower.Query, Follower> FOLLOWER =
            new ControlCall<>("Follower", Follower.Query.class, Follower.class, Follower::read);
    public static final ControlCall<String, String[]> STORED_METHODS = new ControlCall<>(
            "StoredMethods", String.class, String[].class, (store, none) -> new TaskLookup(store).methodsWithWork());
    public static final ControlCall<TaskFilter, TaskPage> SEARCH_TASKS =
            new ControlCall<>("SearchTasks", TaskFilter.class, TaskPage.class, TaskSearch::page);
    public static final ControlCall<TaskFilter, TaskCount> COUNT_TASKS =
            new ControlCall<>("CountTasks", TaskFilter.class, TaskCount.class, TaskCounter::count);
    public static final ControlCall<String, TaskCount> COUNT_FAILED = new ControlCall<>(
            "CountFailed", String.class, TaskCount.class, (store, none) -> TaskCounter.allFailed(store));
    public static final ControlCall<KeyBacklogs.Query, KeyBacklogs> KEY_BACKLOGS =
            new ControlCall<>("KeyBacklogs", KeyBacklogs.Query.class, KeyBacklogs.class, KeyBacklogs::read);
    public static final ControlCall<LabelIndex.Entry[], Boolean> INDEX_LABELS =
            new ControlCall<>("IndexLabels", LabelIndex.Entry[].class, Boolean.class, LabelIndex::add);
    public static final ControlCall<RetentionRules, Boolean> SET_RETENTION = new ControlCall<>(
            "SetRetention",
            RetentionRules.class,
            Boolean.class,
            (store, rules) -> store.jobs()
                    .failedTriggers()
                    .retain(store.failedPrefix(), rules)
                    .thenReturn(true));

    /** The calls whose requests or replies can have the arguments, exceptions or logs of jobs. */
    public static final Set<ControlCall<?, ?>> WITH_TEXTS =
            Set.of(REPORT, STATUS, METHOD_STATUS, RUNS, RUNNING, SUMMARY, SEARCH_TASKS, COUNT_TASKS);

    public static final List<ControlCall<?, ?>> ALL = List.of(
            PAUSE,
            RESUME,
            PAUSED,
            RUN_NOW,
            CANCEL,
            CANCEL_RUN,
            MAY_START,
            TAKE_STARTS,
            REPORT,
            STATUS,
            METHOD_STATUS,
            RUNS,
            RUNNING,
            SUMMARY,
            SEARCH,
            SEARCH_TASKS,
            COUNT_TASKS,
            COUNT_FAILED,
            KEY_BACKLOGS,
            INDEX_LABELS,
            SET_RETENTION,
            READ_CONTRACT,
            REPLACE_CONTRACT,
            FOLLOWER,
            STORED_METHODS,
            POSITION,
            RETIRE);

    /** A caller in the same process has its {@link Keyring} in the context. */
    public Mono<A> execute(ApplicationStore store, Q request) {
        return Mono.deferContextual(caller -> operation.apply(
                store.with(caller.<Keyring>getOrEmpty(Keyring.class).orElse(Keyring.NONE)), request));
    }
}

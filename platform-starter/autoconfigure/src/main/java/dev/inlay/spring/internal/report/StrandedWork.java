package dev.inlay.spring.internal.report;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.contract.ContractEntry;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.WaitingWork;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.job.client.DeclaredJobs;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.state.ActorStateAccess;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.search.WorkflowQuery;
import dev.inlay.spring.internal.report.Finding.Kind;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Finds the stored work for which no running instance has code. It reads only through indexes, and leaves out what would need a scan. Thread-safe. */
public final class StrandedWork {

    private static final int MAX_FINDINGS = 100;
    private static final List<String> OPEN = List.of("PENDING", "RUNNING", "SUSPENDED", "STALLED");

    private static final Pattern VERSIONED = Pattern.compile("(.+)@(\\d+)");

    private final LazyWorkflows workflows;
    private final BlockContext context;
    private final Contracts contracts;
    private final StrandedJobs jobs;

    public StrandedWork(InlayRuntime runtime) {
        this.workflows = runtime.client(LazyWorkflows.class);
        this.context = workflows.context();
        this.contracts = runtime.client(Contracts.class);
        this.jobs = new StrandedJobs(
                context.scheduler(), runtime.client(JobRegistry.class), runtime.client(DeclaredJobs.class), contracts);
    }

    /** The work whose code is gone. A kind that cannot be read does not hide the others: its failure comes last. */
    public Flux<Finding> withoutCode() {
        // This also reads what the other members declare.
        return contracts
                .undeclared()
                .publishOn(Schedulers.boundedElastic())
                .flatMapMany(gone -> Flux.concatDelayError(
                        jobs.tasks(),
                        Flux.fromIterable(gone)
                                .filter(entry -> jobs.hasInventory())
                                .concatMapDelayError(this::workOf),
                        jobs.dormantSchedules(context.time().now())))
                .take(MAX_FINDINGS);
    }

    /** The work that this instance has left alone, and that no other member understands either. Needs no query. */
    public List<Finding> unreadable() {
        return contracts.waiting().stream()
                .filter(work -> !work.isUnderstoodByPeer())
                .limit(MAX_FINDINGS)
                .map(StrandedWork::unreadable)
                .toList();
    }

    private static Finding unreadable(WaitingWork work) {
        return new Finding(
                Kind.UNREADABLE,
                work.name(),
                "Stored work of the " + work.kind().label().replace('-', ' ') + " '" + work.name()
                        + "' cannot be read: " + work.reason(),
                work.cure());
    }

    private Mono<Finding> workOf(ContractEntry gone) {
        return switch (gone.kind()) {
            case JOB -> jobs.jobsOf(gone.name());
            case ACTOR -> actorsOf(gone.name());
            case WORKFLOW -> workflowsOf(gone.name());
            default -> Mono.empty();
        };
    }

    private Mono<Finding> actorsOf(String type) {
        return Mono.zip(jobs.countReminders(type), hasState(type)).mapNotNull(found -> {
            String reminders = Finding.count(found.getT1(), "reminder");
            String stored = found.getT1() == 0 ? "state" : (found.getT2() ? "state and " : "") + reminders;
            return found.getT1() == 0 && !found.getT2()
                    ? null
                    : new Finding(
                            Kind.ACTORS,
                            type,
                            "No running instance has the actor type '" + type + "', whose actors have " + stored,
                            "if it was renamed, restore @Actor(\"" + type
                                    + "\"), because that name is part of the keys; if it was removed, delete its"
                                    + " reminders and the keys that begin with '" + keyPrefix(type) + "'");
        });
    }

    private Mono<Boolean> hasState(String type) {
        ComponentHandle<StateStore> handle =
                new ActorStore(context.components(), context.actors().defaultStore()).find();
        StateStore store = handle == null ? null : handle.ifReady();
        if (store == null || !store.features().contains(StateFeature.KEYS_LIKE) || !store.findsKeysQuickly()) {
            return Mono.just(false);
        }
        String prefix = keyPrefix(type);
        return store.keysLike(StateStore.beginningWith(prefix))
                .take(Finding.MAX_COUNT)
                // The collation of a table may ignore case.
                .any(key -> key.startsWith(prefix) && !ActorStateAccess.isFence(key));
    }

    private String keyPrefix(String actorType) {
        return context.app().appId() + "||" + actorType + "||";
    }

    /** @param entry the name of the type, with {@code @2} for its version 2 */
    private Mono<Finding> workflowsOf(String entry) {
        Matcher versioned = VERSIONED.matcher(entry);
        String type = versioned.matches() ? versioned.group(1) : entry;
        String version = versioned.matches() ? versioned.group(2) : "1";
        boolean hasOtherVersion = contracts.entries().stream()
                .filter(own -> own.kind() == WorkKind.WORKFLOW)
                .anyMatch(own -> own.name().equals(type) || own.name().startsWith(type + "@"));
        WorkflowQuery query = new WorkflowQuery(type, OPEN, List.of(), null, null, WorkflowQuery.MAX_LIMIT, null);
        return Mono.defer(() -> workflows.engine().search().findInIndex(query))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMapIterable(page -> page.items())
                // A workflow that has not begun can run on any version.
                .filter(row -> row.version().isEmpty()
                        ? !hasOtherVersion
                        : row.version().equals(version))
                .take(Finding.MAX_COUNT)
                .count()
                .filter(count -> count > 0)
                .map(count -> new Finding(
                        Kind.WORKFLOWS,
                        type,
                        "No running instance has version " + version + " of the workflow '" + type + "' for "
                                + Finding.count(count.intValue(), "open workflow"),
                        "if it was renamed, add @Workflow(formerNames = \"" + type
                                + "\"); if it was removed, deploy its class until they have ended, or terminate them"));
    }
}

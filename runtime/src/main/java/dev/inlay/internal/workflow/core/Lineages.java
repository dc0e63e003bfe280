package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.FormerChildren;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.Lineage;
import dev.inlay.protocol.internal.workflow.OpenChild;
import dev.inlay.protocol.internal.workflow.ParentInstanceInfo;
import dev.inlay.protocol.internal.workflow.PurgingParent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Keeps a workflow class and its descendants one tree. An id can be used again, and a new run discards the history that names the children, so each
 * start has a {@link Lineage}. Dapr's SDKs use the same ids for the children of each run, and have none.
 */
public final class Lineages {

    /** Each run stores the list again. Generated ids take constant space while the runs have the same shape. */
    private static final int MAX_FORMER_BYTES = 32 << 10;

    private static final int MAX_OPEN = 100;

    /** @param appId empty for the parent's application */
    public record Child(String appId, String id) {

        static Child of(HistoryEvent task) {
            return new Child(
                    task.getRouter().getTargetAppID(),
                    task.getChildWorkflowInstanceCreated().getInstanceId());
        }
    }

    private Lineages() {}

    static boolean isKept(WorkflowGeneration run) {
        return run.start().getInlayNotes().hasRunCall() || run.start().hasInlayLineage();
    }

    /** Empty for a child that an earlier release has started. */
    private static String rootOf(WorkflowGeneration run) {
        String root = run.start().getInlayLineage().getRoot();
        return root.isEmpty() && !run.start().hasParentInstance() && isKept(run) ? run.firstExecutionId() : root;
    }

    static Lineage ofChild(WorkflowGeneration parent) {
        return Lineage.newBuilder()
                .setRoot(rootOf(parent))
                .setRetries(parent.start().getInlayLineage().getRetries())
                .build();
    }

    /** For the run that follows one with this history. */
    static Lineage.Builder after(WorkflowGeneration run, History history) {
        return after(run, history, List.of());
    }

    /** Leaves out an id that another application may have given to another workflow, because daprd purges without comparing the parent. */
    private static Lineage.Builder after(WorkflowGeneration run, History history, List<HistoryEvent> lastStep) {
        Set<Integer> refused = lastStep.stream()
                .filter(Events::refusesChild)
                .map(event -> event.getChildWorkflowInstanceFailed().getTaskScheduledId())
                .collect(Collectors.toSet());
        List<FormerChildren> all = new ArrayList<>(run.start().getInlayLineage().getFormerChildrenList());
        Map<String, FormerChildren.Builder> generated = new LinkedHashMap<>();
        for (HistoryEvent task : history.events()) {
            if (task.hasChildWorkflowInstanceCreated()
                    && !history.isRefusedChild(task.getEventId())
                    && !refused.contains(task.getEventId())) {
                Child child = Child.of(task);
                FormerChildren.Builder entry = FormerChildren.newBuilder().setAppId(child.appId());
                if (child.id().equals(ChildIds.of(run.instanceId(), run.generation(), task.getEventId()))) {
                    generated.computeIfAbsent(child.appId(), absent -> entry).addTaskIds(task.getEventId());
                } else if (child.appId().isEmpty()
                        || !task.getChildWorkflowInstanceCreated().getInlayNeedsNewId()) {
                    all.add(entry.setChosenId(child.id()).build());
                }
            }
        }
        generated.values().forEach(entry -> addGeneration(all, entry, run.generation()));
        return limited(
                run.start().getInlayLineage().toBuilder().setRoot(rootOf(run)),
                all.stream().distinct().toList());
    }

    private static void addGeneration(List<FormerChildren> all, FormerChildren.Builder entry, long generation) {
        for (int i = all.size() - 1; i >= 0; i--) {
            FormerChildren earlier = all.get(i);
            if (earlier.getLastGeneration() == generation - 1
                    && earlier.getAppId().equals(entry.getAppId())
                    && earlier.getTaskIdsList().equals(entry.getTaskIdsList())) {
                all.remove(i);
                all.add(earlier.toBuilder().setLastGeneration(generation).build());
                return;
            }
        }
        all.add(entry.setFirstGeneration(generation)
                .setLastGeneration(generation)
                .build());
    }

    private static Lineage.Builder limited(Lineage.Builder lineage, List<FormerChildren> all) {
        long bytes = all.stream().mapToLong(FormerChildren::getSerializedSize).sum();
        int first = 0;
        for (; bytes > MAX_FORMER_BYTES; first++) {
            FormerChildren oldest = all.get(first);
            bytes -= oldest.getSerializedSize();
            long generations = oldest.getLastGeneration() - oldest.getFirstGeneration() + 1;
            lineage.setForgottenChildren(
                    lineage.getForgottenChildren() + Math.max(1, generations * oldest.getTaskIdsCount()));
        }
        return lineage.clearFormerChildren().addAllFormerChildren(all.subList(first, all.size()));
    }

    /** For the run that follows by continue-as-new. A child that has lost a race may still be running then. */
    static Lineage afterContinuation(WorkflowTask last, History past) {
        WorkflowGeneration run = last.run();
        List<OpenChild> open = new ArrayList<>(run.start().getInlayLineage().getOpenChildrenList());
        past.openTasks()
                .filter(task -> task.hasChildWorkflowInstanceCreated()
                        && Child.of(task).appId().isEmpty())
                .filter(SideEffectPlanner.unresolvedBy(last.added().stream()))
                .forEach(task -> open.add(OpenChild.newBuilder()
                        .setInstanceId(Child.of(task).id())
                        .setTaskId(task.getEventId())
                        .setParentExecutionId(run.executionId())
                        .build()));
        return after(run, past, last.added())
                .setRoot(rootAfterContinuation(run))
                .clearOpenChildren()
                .addAllOpenChildren(open.subList(Math.max(0, open.size() - MAX_OPEN), open.size()))
                .build();
    }

    /** Only its first continue-as-new shows that a class runs a workflow which another client has started. */
    private static String rootAfterContinuation(WorkflowGeneration run) {
        return isKept(run) || run.start().hasParentInstance() ? rootOf(run) : run.firstExecutionId();
    }

    /** A rerun copies the start of its source, but is the root of another tree. */
    static HistoryEvent ofRerun(WorkflowGeneration source, HistoryEvent start, String newId) {
        if (!isKept(source)) {
            return start;
        }
        HistoryEvent.Builder own = start.toBuilder();
        own.getExecutionStartedBuilder()
                .setInlayLineage(Lineage.newBuilder()
                        .setRoot(Events.executionId(Actions.derived(newId, source, "rerun/" + newId))));
        return own.build();
    }

    /** A child that replaces its predecessor from the same tree takes over the children of that one. */
    static HistoryEvent replacing(StoredInstance ended, HistoryEvent start) {
        WorkflowGeneration run = ended.run();
        Lineage given = start.getExecutionStarted().getInlayLineage();
        if (run == null || given.getRoot().isEmpty() || !given.getRoot().equals(rootOf(run))) {
            return start;
        }
        HistoryEvent.Builder heir = start.toBuilder();
        heir.getExecutionStartedBuilder()
                .setInlayLineage(after(run, ended.history()).setRetries(given.getRetries()));
        return heir.build();
    }

    /** Whether the first start is from the same tree as the second, before a retry of it. */
    static boolean precedesRetry(ExecutionStartedEvent ended, ExecutionStartedEvent next) {
        Lineage before = ended.getInlayLineage();
        return !before.getRoot().isEmpty()
                && before.getRoot().equals(next.getInlayLineage().getRoot())
                && before.getRetries() < next.getInlayLineage().getRetries();
    }

    /** The ids that the present run has given its children. Other workflows may have them by now. */
    public static Stream<Child> children(History history) {
        return history.events().stream()
                .filter(task -> task.hasChildWorkflowInstanceCreated() && !history.isRefusedChild(task.getEventId()))
                .map(Child::of);
    }

    /** The same for the earlier runs. */
    public static Stream<Child> formerChildren(WorkflowGeneration run) {
        return run.start().getInlayLineage().getFormerChildrenList().stream()
                .flatMap(entry -> entry.getChosenId().isEmpty()
                        ? LongStream.rangeClosed(entry.getFirstGeneration(), entry.getLastGeneration())
                                .boxed()
                                .flatMap(generation -> entry.getTaskIdsList().stream()
                                        .map(task -> new Child(
                                                entry.getAppId(), ChildIds.of(run.instanceId(), generation, task))))
                        : Stream.of(new Child(entry.getAppId(), entry.getChosenId())));
    }

    public static PurgingParent asParent(WorkflowGeneration run, String appId) {
        return PurgingParent.newBuilder()
                .setAppId(appId)
                .setInstanceId(run.instanceId())
                .setRoot(rootOf(run))
                .build();
    }

    /** True for any workflow if the parent is the default instance. */
    public static boolean isChildOf(WorkflowGeneration run, PurgingParent parent) {
        return parent.getInstanceId().isEmpty()
                || hasParent(run, parent.getAppId(), parent.getInstanceId(), parent.getRoot());
    }

    /** Whether the task that sends this start of a child has also started the run. */
    static boolean hasSameOrigin(WorkflowGeneration run, ExecutionStartedEvent start) {
        ParentInstanceInfo parent = start.getParentInstance();
        return run.start().getParentInstance().getTaskScheduledId() == parent.getTaskScheduledId()
                && hasParent(
                        run,
                        parent.getAppID(),
                        parent.getWorkflowInstance().getInstanceId(),
                        start.getInlayLineage().getRoot());
    }

    private static boolean hasParent(WorkflowGeneration run, String appId, String instanceId, String root) {
        ParentInstanceInfo actual = run.start().getParentInstance();
        return actual.getWorkflowInstance().getInstanceId().equals(instanceId)
                && Events.agree(actual.getAppID(), appId)
                && Events.agree(rootOf(run), root);
    }
}

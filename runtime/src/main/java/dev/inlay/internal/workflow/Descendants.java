package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.Lineages;
import dev.inlay.internal.workflow.core.Lineages.Child;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.RetryPlan;
import dev.inlay.internal.workflow.core.SideEffect;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.protocol.internal.workflow.PurgingParent;
import dev.inlay.time.TimeSource;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What a purge and a retry do about the descendants of a workflow. Thread-safe.
 *
 * @param read returns what is stored under an id of this application
 */
record Descendants(Function<String, Mono<StoredInstance>> read, Messenger messenger, String appId, TimeSource time) {

    private static final int MAX_CALLS = 8;

    /**
     * Purges the descendants of all runs, but not the workflow itself. Returns their number.
     *
     * @param parent whose child the workflow must be; the default instance for any workflow
     */
    Mono<Integer> purge(String instanceId, boolean force, PurgingParent parent) {
        return read.apply(instanceId).flatMap(instance -> {
            WorkflowGeneration run = instance.run();
            if (run == null || !Lineages.isChildOf(run, parent)) {
                return Mono.error(Refusal.NOT_FOUND.exception());
            } else if (!instance.hasEnded() && !force) {
                return Mono.error(
                        (instance.history().stall() == null ? Refusal.NOT_COMPLETED : Refusal.STALLED).exception());
            }
            PurgingParent own = Lineages.asParent(run, appId);
            Set<Child> present =
                    Lineages.children(instance.history()).collect(Collectors.toCollection(LinkedHashSet::new));
            Flux<Integer> former = Flux.fromStream(() -> Lineages.formerChildren(run))
                    .filter(child -> !present.contains(child))
                    // No run has waited for a child that is still open, so the purge does not either.
                    .flatMap(child -> purge(child, force, own).onErrorComplete(Descendants::isOpen), MAX_CALLS);
            return Flux.fromIterable(present)
                    .flatMap(child -> purge(child, force, own), MAX_CALLS)
                    .concatWith(former)
                    .reduce(0, Integer::sum)
                    .doOnNext(count -> warnOfForgotten(run));
        });
    }

    private static boolean isOpen(Throwable error) {
        return Refusal.of(error) == Refusal.NOT_COMPLETED || Refusal.of(error) == Refusal.STALLED;
    }

    private static void warnOfForgotten(WorkflowGeneration run) {
        long forgotten = run.start().getInlayLineage().getForgottenChildren();
        if (forgotten > 0) {
            LoggerFactory.getLogger(Descendants.class)
                    .warn(
                            "The purge of the workflow '{}' leaves {} children of its earliest runs, whose ids exceed the limit of its list"
                                    + " (cure: set inlay.workflows.retention, or let Inlay choose the ids of children)",
                            run.instanceId(),
                            forgotten);
        }
    }

    private Mono<Integer> purge(Child child, boolean force, PurgingParent parent) {
        return messenger
                .purgeTree(child.appId(), child.id(), force, parent)
                .onErrorComplete(error -> Refusal.of(error) == Refusal.NOT_FOUND)
                .onErrorMap(
                        error -> !messenger.isOwn(child.appId()) && Messenger.hasNoHost(error),
                        error -> Refusal.RETRY.exception(
                                "the child '" + child.id() + "' is in the application '" + child.appId()
                                        + "', which has no workflow worker (cure: start one, or force a purge that is not recursive): ",
                                error));
    }

    /**
     * Fails if a step of the workflow or a descendant would run again.
     *
     * @param subject names the workflow of the plan in the error
     */
    Mono<Void> checkRepeatsNoStep(RetryPlan plan, String subject) {
        return plan.repeatsSteps()
                ? startsOver(subject)
                : Flux.fromIterable(plan.startsOfChildren(time.now()))
                        .flatMap(start -> checkChild(start, plan.formerIdOf(start)), MAX_CALLS)
                        .then();
    }

    /** Nothing is known of a child that is purged, or in another application. */
    private Mono<Void> checkChild(SideEffect start, String formerId) {
        String subject = "its child '" + formerId + "'";
        if (start.leaves(appId)) {
            return startsOver(subject);
        }
        return read.apply(formerId).flatMap(child -> {
            WorkflowGeneration run = child.run();
            if (run == null || !Lineages.isChildOf(run, Lineages.asParent(start.run(), appId))) {
                return startsOver(subject);
            }
            RetryPlan plan = RetryPlan.ofChild(child, start.startOfChild("").getExecutionStarted());
            if (plan != null && !plan.startsOver()) {
                return checkRepeatsNoStep(plan, subject);
            }
            return RetryPlan.hasSteps(child) ? startsOver(subject) : Mono.empty();
        });
    }

    private static Mono<Void> startsOver(String subject) {
        return Mono.error(Refusal.INVALID.exception(
                subject
                        + " would start over and repeat all steps, also those that were not undone (cure: allow that with mayStartOver, or with --start-over in the CLI): ",
                null));
    }
}

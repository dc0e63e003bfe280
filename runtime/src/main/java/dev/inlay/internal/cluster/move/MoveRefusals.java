package dev.inlay.internal.cluster.move;

import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.RunningInstances;
import dev.inlay.state.StateStore;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The conditions under which a move would lose data. Each check fails with a {@link DataLocationException}. */
record MoveRefusals(MovePlan plan, MoveComponents components, RunningInstances running) {

    private static final String STOP_IT = "Stop it, and start again.";

    Mono<Void> requireNoMembers(ClusterStore cluster) {
        return refuseIf(
                running.hasMembers(cluster),
                () -> plan.request() == MovePlan.Request.NONE
                        ? bothHaveData()
                        : new DataLocationException(
                                "Instances of this application are running in the cluster, and would work on a part of the data during the move.",
                                "Stop all of them, and start again."));
    }

    /**
     * A file may be that of a developer who has connected to a shared database, so it is not added to other data unasked.
     *
     * @param existing the names of what the cluster has
     */
    Mono<Void> requireRequestOrNoData(MoveRecord last, Flux<String> existing) {
        return plan.request() != MovePlan.Request.NONE || last.mayHaveCopies()
                ? Mono.empty()
                : refuseIf(existing.hasElements(), this::bothHaveData);
    }

    private DataLocationException bothHaveData() {
        return new DataLocationException(
                "This application has data in " + plan.source().name()
                        + ", and has run in this database without that data.",
                "To add that data, stop all instances, and start with inlay.cluster.move-from=file." + "\n"
                        + DataMove.IGNORE_FILE);
    }

    /** Moves with and without state have their {@link Marks} in different places. */
    Mono<Void> requireResumable(MoveRecord last) {
        boolean hadState = !last.fingerprint().isEmpty();
        return refuseIf(
                Mono.just(last.mayHaveCopies() && hadState != (plan.source().state() != null)),
                () -> new DataLocationException(
                        "The interrupted move from " + last.source() + " began " + (hadState ? "without" : "with")
                                + " a configured state store, so this instance cannot tell its copies from the cluster's own data.",
                        (hadState ? "Remove" : "Restore") + " the component '"
                                + plan.state().name() + "' until the move is complete."));
    }

    Mono<Void> requireNoReplacedState() {
        ComponentManifest replaced = plan.source().replacedState();
        if (replaced == null) {
            return Mono.empty();
        }
        return refuseIf(
                components.hasKeys(replaced, running.app()),
                () -> new DataLocationException(
                        "State moves only into the default store of the cluster, but the component '" + replaced.name()
                                + "' replaces that store.",
                        "To move the state in " + plan.source().name()
                                + ", remove that component. Otherwise remove inlay.cluster.move-from."));
    }

    Mono<Void> requireClosedFile() {
        MoveSource.File file = plan.source().file();
        return file == null ? Mono.empty() : refuseIf(file.isOpen(), this::formerInstanceRuns);
    }

    /** An instance shows itself in its store for actors and jobs, which need not be the one that moves. */
    Mono<Void> requireUnusedKeptStore() {
        return plan.keptStore().isEmpty() || plan.source().file() != null
                ? Mono.empty()
                : components.withFirst(StateStore.class, plan.keptStore(), this::requireUnused);
    }

    /** An instance with a state file is found by {@link #requireClosedFile}, without a write. */
    Mono<Void> requireUnused(StateStore store) {
        return plan.source().file() != null
                ? Mono.empty()
                : refuseIf(running.answersProbe(store), this::formerInstanceRuns);
    }

    Mono<Void> requireNoFormerMembers(ClusterStore former) {
        return refuseIf(running.hasMembers(former), this::formerInstanceRuns);
    }

    Mono<Void> requireUnchanged(StateCopy state, KeyVersions earlier) {
        return refuseIf(
                state.differsFrom(earlier),
                () -> new DataLocationException(
                        "The data in " + plan.source().name()
                                + " has changed during the move, so a former instance is still using it.",
                        STOP_IT));
    }

    private DataLocationException formerInstanceRuns() {
        return new DataLocationException(
                "The former instance, or another program, is still using "
                        + plan.source().name() + ". What it writes after the move would be lost.",
                STOP_IT);
    }

    private static Mono<Void> refuseIf(Mono<Boolean> condition, Supplier<DataLocationException> refusal) {
        return condition.flatMap(holds -> holds ? Mono.error(refusal) : Mono.empty());
    }
}

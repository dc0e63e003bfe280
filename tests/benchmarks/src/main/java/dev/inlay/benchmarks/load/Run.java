package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.table.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One work of one contender. After a failure it does nothing more, and its figures say so. */
final class Run {

    private final Participant participant;
    private final String work;
    private final Pace pace;
    private final List<Double> rates = new ArrayList<>();
    private final Map<String, List<Double>> counts = new TreeMap<>();
    private final List<Double> cpuMicros = new ArrayList<>();
    private final List<Double> latencyMicros = new ArrayList<>();
    private Duration underLoad = Duration.ZERO;
    private Duration coldRound = Duration.ZERO;
    private Figure.@Nullable WarmUp warmUp;

    /** Null after a failure. */
    private @Nullable Load load;

    private Run(Participant participant, String work, Pace pace, @Nullable Load load) {
        this.participant = participant;
        this.work = work;
        this.pace = pace;
        this.load = load;
    }

    /** Waits for the first call. Returns nothing if the contender takes no part in this work. */
    static Optional<Run> of(Participant participant, String work, Pace pace) {
        return participant
                .attempt(work, entrant -> Optional.ofNullable(entrant.load(work))
                        .map(load -> new Run(participant, work, pace, load)))
                .orElseGet(() -> Optional.of(new Run(participant, work, pace, null)));
    }

    private interface Step {
        void run(Entrant entrant, Load load) throws IOException;
    }

    private void attempt(Step step) {
        Load current = load;
        if (current != null) {
            load = participant
                    .attempt(work, entrant -> {
                        step.run(entrant, current);
                        return current;
                    })
                    .orElse(null);
        }
    }

    Participant participant() {
        return participant;
    }

    void warmUp(boolean untilLimit, Duration limit) {
        attempt((entrant, calls) -> {
            WarmUp progress = new WarmUp();
            Duration length = pace.stretched(WarmUp.STEP);
            while (underLoad.minus(coldRound).compareTo(limit) < 0 && (untilLimit || !progress.isSteady())) {
                Duration before = sum(entrant.processes(), MeasuredProcess::compilationTime);
                Round step = calls.run(length);
                progress.add(
                        step,
                        sum(entrant.processes(), MeasuredProcess::compilationTime)
                                .minus(before));
                underLoad = underLoad.plus(length);
            }
            pace.awaitPause();
            warmUp = new Figure.WarmUp(underLoad, untilLimit || progress.isSteady());
            rates.clear();
            cpuMicros.clear();
            counts.clear();
        });
    }

    /** A round before the warm-up. It does not count against the limit of the warm-up. */
    void measureCold(Duration length) {
        measureRate(length);
        coldRound = length;
    }

    void measureRate(Duration length) {
        attempt((entrant, calls) -> {
            Map<String, Double> counted = entrant.counters();
            Duration before = sum(entrant.charged(), MeasuredProcess::cpuTime);
            Round round = calls.run(length);
            pace.awaitPause();
            Duration cpu = sum(entrant.charged(), MeasuredProcess::cpuTime).minus(before);
            underLoad = underLoad.plus(length);
            rates.add(round.rate());
            entrant.counters().forEach((unit, total) -> counts.computeIfAbsent(unit, first -> new ArrayList<>())
                    .add((total - counted.getOrDefault(unit, 0.0)) / round.calls()));
            if (!entrant.charged().isEmpty()) {
                cpuMicros.add(cpu.toNanos() / 1e3 / round.calls());
            }
        });
    }

    void measureLatency(Duration length, int callsPerSecond) {
        attempt((entrant, calls) ->
                latencyMicros.add(calls.latency(length, callsPerSecond).toNanos() / 1e3));
    }

    Figure allocation() {
        List<Double> bytes = new ArrayList<>();
        attempt((entrant, calls) -> bytes.add(Allocation.bytesPerCall(
                calls, entrant.sidecars().isEmpty() ? entrant.processes() : entrant.sidecars())));
        return load == null ? Figure.FAILED : Figure.of(bytes);
    }

    Figure rate() {
        return load == null ? Figure.FAILED : new Figure(rates, null, warmUp);
    }

    /** Null if no process is charged, or after a failure. */
    @Nullable Figure cpuTime() {
        return load == null || cpuMicros.isEmpty() ? null : Figure.of(cpuMicros);
    }

    /** The units of {@link Entrant#counters}. */
    Set<String> countedUnits() {
        return counts.keySet();
    }

    /** Null if the contender has no such counter, or after a failure. */
    @Nullable Figure count(String unit) {
        List<Double> rounds = counts.get(unit);
        return load == null || rounds == null ? null : Figure.of(rounds);
    }

    Figure latency() {
        return load == null ? Figure.FAILED : Figure.of(latencyMicros);
    }

    private static Duration sum(List<MeasuredProcess> processes, Function<MeasuredProcess, Duration> time) {
        return processes.stream().map(time).reduce(Duration.ZERO, Duration::plus);
    }
}

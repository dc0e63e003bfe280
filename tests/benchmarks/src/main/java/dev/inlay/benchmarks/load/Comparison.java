package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Figure;
import dev.inlay.benchmarks.table.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures contenders in turns, so that a change of the machine's speed affects all of them alike. They start one after the other. One
 * that fails is marked in its row, and the others go on.
 */
public final class Comparison {

    /** The warm-up of a row about a young process. */
    public static final Duration EARLY = Duration.ofSeconds(8);

    private static final Duration FIRST_MINUTE = Duration.ofMinutes(1);

    /** At the default rate, a round then has 1,000 calls, ten of them above the percentile. */
    private static final int LATENCY_STRETCH = 2;

    private final Rig rig;
    private final Settings settings;
    private final Consumer<Row> rows;
    private final Pace pace;
    private final List<Participant> participants = new ArrayList<>();

    public Comparison(Rig rig, Consumer<Row> rows) {
        this(rig, rows, Pace.SHORT_CALLS);
    }

    public Comparison(Rig rig, Consumer<Row> rows, Pace pace) {
        this.rig = rig;
        this.settings = rig.settings();
        this.rows = rows;
        this.pace = pace;
    }

    /** Starts the programs of a contender, and waits until they are ready. */
    @FunctionalInterface
    public interface Start {

        /** @param its the rig of this contender alone, which has its build of Inlay */
        Entrant start(Rig its, Contender contender) throws IOException;
    }

    /** Adds a contender and its predecessor, as far as they take part. */
    public void add(Contender contender, Start start) {
        add(contender, "", start);
    }

    /** The same in another mode. It takes turns with the others, and gets rows of its own that repeat their figures. */
    public void add(Contender contender, String mode, Start start) {
        Stream.of(Contender.values())
                .filter(candidate -> candidate.current() == contender && settings.includes(candidate))
                .forEach(candidate -> participants.add(new Participant(rig, candidate, mode, start)));
    }

    /** Adds daprd and Inlay's sidecars. */
    public void addSidecars(Start start) {
        add(Contender.DAPRD, start);
        add(Contender.SIDECAR, start);
    }

    /** Measures works at their steady rates. */
    public void measure(String... works) {
        for (String work : works) {
            measure(work, runs -> compare(work, runs, false, false));
        }
    }

    /**
     * Measures a work, and in the same turns a variant that only some contenders have. The rows of the variant repeat the figures of the
     * others. It runs in the same processes, so one step of warm-up is enough for it.
     */
    public void measureWithVariant(String work, String variant) {
        measure(work, runs -> {
            runs.forEach(run -> run.warmUp(false, settings.warmUpLimit()));
            List<Run> variants = participants.stream()
                    .flatMap(participant -> Run.of(participant, variant, pace).stream())
                    .toList();
            variants.forEach(run -> run.warmUp(true, WarmUp.STEP));
            List<Run> all = Stream.concat(runs.stream(), variants.stream()).toList();
            inTurns(all, run -> run.measureRate(pace.stretched(settings.roundLength())));
            reportSpeed(work, runs, Run::rate);
            if (!variants.isEmpty()) {
                // The later run of a contender replaces its earlier one.
                reportSpeed(variant, all, Run::rate);
            }
        });
    }

    /** Measures a work at its steady rate, and then its latency at a fixed rate. */
    public void measureWithLatency(String work) {
        measure(work, runs -> compare(work, runs, false, true));
    }

    /**
     * Measures the mean rate of new processes in their first minute under load, and then as {@link #measureWithLatency}. Sidecars have no such
     * figure, because they share an application that is warm by then.
     */
    public void measureFirstMinuteAndSteady(String work) {
        measureFirstMinuteAndSteady(work, true);
    }

    /** The same, with or without the latency. */
    public void measureFirstMinuteAndSteady(String work, boolean withLatency) {
        measure(work, runs -> {
            Duration length = Collections.min(List.of(FIRST_MINUTE, settings.warmUpLimit()));
            List<Run> cold = runs.stream()
                    .filter(run -> !run.participant().contender().isSidecar())
                    .toList();
            // Not in turns: the compilers of one contender would work during the turns of the others.
            cold.forEach(run -> run.measureCold(length));
            for (String mode : modes(cold)) {
                report(
                        title(work, mode) + ", first " + length.toSeconds() + " s",
                        Row.RATE,
                        inMode(mode, cold),
                        Run::rate);
                report("", "CPU µs", inMode(mode, cold), Run::cpuTime);
            }
            compare(work, runs, false, withLatency);
        });
    }

    /** Measures the first work of new processes twice: after {@link #EARLY}, and at its steady rate. */
    public void measureEarlyAndSteady(String work) {
        measure(work, runs -> {
            compare(work + ", after " + EARLY.toSeconds() + " s", runs, true, false);
            compare(work, runs, false, false);
        });
    }

    /** Reports the resident memory of each contender's largest sidecar. One that has failed has not done all the work. */
    public void measureMemory(String work) {
        Map<Contender, Figure> figures = new EnumMap<>(Contender.class);
        for (Participant participant : participants) {
            if (participant.contender().isSidecar() && participant.hasFailed()) {
                figures.put(participant.contender(), Figure.FAILED);
            } else if (participant.contender().isSidecar() && participant.isRunning()) {
                figures.put(
                        participant.contender(),
                        participant.attempt(work, Comparison::memory).orElse(Figure.FAILED));
            }
        }
        if (!figures.isEmpty()) {
            rows.accept(new Row(work, "MiB", figures));
        }
    }

    private static Figure memory(Entrant entrant) {
        return Figure.of(List.of(entrant.sidecars().stream()
                .mapToDouble(MeasuredProcess::residentMebibytes)
                .max()
                .orElseThrow()));
    }

    private void measure(String work, Consumer<List<Run>> speed) {
        if (!settings.includes(work)) {
            return;
        }
        List<Run> runs = participants.stream()
                .filter(participant -> !settings.countsAllocation() || participant.contender() != Contender.DAPRD)
                .flatMap(participant -> Run.of(participant, work, pace).stream())
                .toList();
        if (settings.countsAllocation()) {
            report(work, "bytes", inMode("", runs), Run::allocation);
        } else {
            speed.accept(runs);
        }
    }

    private void compare(String work, List<Run> runs, boolean isEarly, boolean withLatency) {
        Duration limit = isEarly && EARLY.compareTo(settings.warmUpLimit()) < 0 ? EARLY : settings.warmUpLimit();
        runs.forEach(run -> run.warmUp(isEarly, limit));
        Duration length = pace.stretched(settings.roundLength());
        inTurns(runs, run -> run.measureRate(length));
        // Taken now, so that a failure at the fixed rate leaves them as they are.
        Map<Run, Figure> rates = runs.stream().collect(Collectors.toMap(run -> run, Run::rate));
        if (withLatency) {
            inTurns(runs, run -> run.measureLatency(length.multipliedBy(LATENCY_STRETCH), settings.fixedRate()));
        }
        for (String mode : modes(runs)) {
            List<Run> shown = inMode(mode, runs);
            reportSpeed(title(work, mode), shown, rates::get);
            if (withLatency) {
                report(
                        "",
                        String.format(Locale.ROOT, "p99 µs at %,d per s", settings.fixedRate()),
                        shown,
                        Run::latency);
            }
        }
    }

    private static List<String> modes(List<Run> runs) {
        return runs.stream().map(run -> run.participant().mode()).distinct().toList();
    }

    private static String title(String work, String mode) {
        return mode.isEmpty() ? work : work + ", " + mode;
    }

    private void inTurns(List<Run> runs, Consumer<Run> turn) {
        for (int round = 0; round < settings.rounds(); round++) {
            runs.forEach(turn);
        }
    }

    /** Returns the runs in a mode, and the usual runs of the contenders that do not have it. */
    private static List<Run> inMode(String mode, List<Run> runs) {
        Map<Contender, Run> chosen = new EnumMap<>(Contender.class);
        for (Run run : runs) {
            if (run.participant().mode().equals(mode)) {
                chosen.put(run.participant().contender(), run);
            } else if (run.participant().mode().isEmpty()) {
                chosen.putIfAbsent(run.participant().contender(), run);
            }
        }
        return List.copyOf(chosen.values());
    }

    private void reportSpeed(String work, List<Run> runs, Function<Run, @Nullable Figure> rate) {
        report(work, Row.RATE, runs, rate);
        report("", "CPU µs", runs, Run::cpuTime);
        runs.stream()
                .flatMap(run -> run.countedUnits().stream())
                .distinct()
                .forEach(unit -> report("", unit, runs, run -> run.count(unit)));
    }

    private void report(String work, String unit, List<Run> runs, Function<Run, @Nullable Figure> result) {
        Map<Contender, Figure> figures = new EnumMap<>(Contender.class);
        for (Run run : runs) {
            Figure figure = result.apply(run);
            if (figure != null) {
                figures.put(run.participant().contender(), figure);
            }
        }
        if (!figures.isEmpty()) {
            rows.accept(new Row(work, unit, figures));
        }
    }
}

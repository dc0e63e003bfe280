package dev.inlay.benchmarks.start;

import dev.inlay.benchmarks.rig.Attempt;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Figure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Repeated starts of some programs. A program that has failed once is not started again.
 *
 * @param <P> a program
 * @param <R> the result of a start
 */
final class Starts<P, R> {

    private final Function<P, Attempt<R>> start;
    private final Map<P, List<R>> results = new HashMap<>();
    private final Set<P> failed = new HashSet<>();

    Starts(Function<P, Attempt<R>> start) {
        this.start = start;
    }

    /** Starts a program without keeping the result. */
    void rehearse(P program) {
        attempt(program);
    }

    void measure(P program) {
        attempt(program).ifPresent(results.computeIfAbsent(program, first -> new ArrayList<>())::add);
    }

    private Optional<R> attempt(P program) {
        Optional<R> result = failed.contains(program)
                ? Optional.empty()
                : Attempt.of("the start of " + program, start.apply(program));
        if (result.isEmpty()) {
            failed.add(program);
        }
        return result;
    }

    Map<Contender, Figure> figures(Map<Contender, P> programs, ToDoubleFunction<R> value) {
        Map<Contender, Figure> figures = new EnumMap<>(Contender.class);
        programs.forEach((contender, program) -> figures.put(
                contender,
                failed.contains(program)
                        ? Figure.FAILED
                        : Figure.of(results.getOrDefault(program, List.of()).stream()
                                .map(value::applyAsDouble)
                                .toList())));
        return figures;
    }
}

package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

/**
 * Generated trees of workflows run on the engine, with bursts of messages, failures, timeouts and retries. They have the result and the effects of
 * the same statements as plain, sequential Java, and a purge deletes exactly the tree.
 */
class GeneratedTreeTests {

    private static final Duration TIMEOUT = Duration.ofDays(1);

    private enum Kind {
        STEP,
        /** Fails until the workflow is retried. */
        FAILING_STEP,
        /** Adds the prices of a burst of signals and updates to a field. */
        BASKET,
        CHILD,
        CHILD_WITH_ID,
        CONTINUE_AS_NEW,
        /** Waits for a signal that comes only after the timeout and a retry. */
        LATE_APPROVAL
    }

    private record Statement(Kind kind, String label, List<Integer> prices) {}

    /** By the inputs of the runs. */
    private final Map<String, List<Statement>> programs = new HashMap<>();

    private final List<String> expected = new ArrayList<>();
    private final List<String> chosenIds = new ArrayList<>();
    private BeanLab beans;
    private Random random;

    @AfterEach
    void close() {
        beans.close();
    }

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("programs", 300) / 10);
    }

    /** Also is the model: it notes the effects in their order. */
    private void generate(String input, int depth, boolean isRoot) {
        List<Statement> program = new ArrayList<>();
        programs.put(input, program);
        for (int i = 0; i < 4; i++) {
            String label = input + i;
            Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
            boolean nests = kind == Kind.CHILD || kind == Kind.CHILD_WITH_ID || kind == Kind.CONTINUE_AS_NEW;
            kind = (nests && depth == 0) || (kind == Kind.LATE_APPROVAL && (!isRoot)) ? Kind.STEP : kind;
            List<Integer> prices =
                    random.ints(1 + random.nextInt(4), 1, 1000).boxed().toList();
            program.add(new Statement(kind, label, prices));
            switch (kind) {
                case BASKET ->
                    expected.add(label + "="
                            + prices.stream().mapToInt(price -> price).sum());
                case CHILD, CHILD_WITH_ID -> generate(label, depth - 1, false);
                case CONTINUE_AS_NEW -> {
                    generate(label, depth - 1, isRoot);
                    return;
                }
                default -> expected.add(label + "=");
            }
            if (kind == Kind.FAILING_STEP) {
                beans.failing.add(label + "=");
            } else if (kind == Kind.CHILD_WITH_ID) {
                chosenIds.add(label);
            }
        }
    }

    private String execute(Scripted run) {
        int[] total = {0, 0};
        run.onSignal = item -> {
            total[0] += Integer.parseInt(run.shop.echo(item));
            total[1]++;
        };
        run.onUpdate = run.onSignal;
        for (Statement statement : programs.get(run.input)) {
            String label = statement.label();
            switch (statement.kind()) {
                case BASKET, LATE_APPROVAL -> {
                    boolean isBasket = statement.kind() == Kind.BASKET;
                    run.shop.echo("open " + label + " " + run.flow.id());
                    run.flow.await(
                            () -> total[1] == (isBasket ? statement.prices().size() : 1));
                    String sum = isBasket ? "" + total[0] : "";
                    total[0] = 0;
                    total[1] = 0;
                    run.shop.echo(label + "=" + sum);
                }
                case CHILD -> run.flow.child(Script.class).run(label);
                case CHILD_WITH_ID -> run.flow.child(Script.class, label).run(label);
                case CONTINUE_AS_NEW -> {
                    return run.flow.continueAsNew(label);
                }
                default -> run.shop.echo(label + "=");
            }
        }
        return "done";
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aTreeDoesWhatPlainJavaDoesAndIsPurgedWhole(long seed) {
        random = new Random(seed);
        beans = new BeanLab(seed, 2, seed % 3 == 0);
        Lab lab = beans.lab;
        generate("s", 3, true);
        beans.deploy(this::execute);
        beans.send(beans.client()
                .start(Script.class, StartOptions.withId("w").timeout(TIMEOUT), script -> script.run("s")));

        List<String> effects = new ArrayList<>();
        while (beans.info("w").status() != WorkflowStatus.COMPLETED) {
            lab.pass(Duration.ofMinutes(1));
            List<String> calls = List.copyOf(beans.calls);
            beans.calls.clear();
            assertThat(calls).as("the progress after %s", effects).isNotEmpty();
            calls.stream()
                    .filter(call -> call.contains("=") && !beans.failing.contains(call))
                    .forEach(effects::add);
            if (random.nextInt(3) == 0) {
                lab.killAll();
            }
            goOn(calls.get(calls.size() - 1));
        }
        beans.calls.stream().filter(call -> call.contains("=")).forEach(effects::add);
        assertThat(effects).isEqualTo(expected);

        List<String> successors = chosenIds.stream()
                .filter(id -> random.nextBoolean()
                        && programs.keySet().stream().noneMatch(other -> other.startsWith(id) && !other.equals(id)))
                .toList();
        programs.put("successor", List.of());
        successors.forEach(id -> beans.send(beans.client()
                .start(Script.class, StartOptions.withId(id).replaceEnded(), script -> script.run("successor"))));
        beans.send(beans.client().purge("w"));
        assertThat(successors).allMatch(id -> beans.info(id) != null);
        assertThat(lab.keys()).allMatch(key -> successors.stream().anyMatch(id -> key.startsWith(id + "||")));
    }

    /** Gives the tree what it waits for after its last call. */
    private void goOn(String last) {
        if (beans.failing.remove(last)) {
            beans.send(beans.client().retry("w"));
        } else if (last.startsWith("open ")) {
            String label = last.split(" ", -1)[1];
            String id = last.split(" ", -1)[2];
            Statement waiting =
                    programs.get(label.substring(0, label.length() - 1)).get(label.charAt(label.length() - 1) - '0');
            if (waiting.kind() == Kind.LATE_APPROVAL) {
                beans.lab.pass(TIMEOUT);
                assertThat(beans.info("w").status()).isEqualTo(WorkflowStatus.FAILED);
                beans.send(beans.client().retry("w"));
            }
            List<Integer> prices = waiting.kind() == Kind.BASKET ? waiting.prices() : List.of(0);
            beans.send(Mono.when(prices.stream()
                    .map(price -> random.nextBoolean()
                            ? beans.client().signal(Script.class, id, script -> script.add("" + price))
                            : beans.client().update(Script.class, id, script -> script.addChecked("" + price)))
                    .toList()));
        }
    }
}

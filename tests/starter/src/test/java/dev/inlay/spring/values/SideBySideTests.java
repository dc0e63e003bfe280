package dev.inlay.spring.values;

import static dev.inlay.spring.values.Shop.Block.ACTIVITY;
import static dev.inlay.spring.values.Shop.Block.ACTOR;
import static dev.inlay.spring.values.Shop.Block.EVENT;
import static dev.inlay.spring.values.Shop.Block.JOB;
import static dev.inlay.spring.values.Shop.Block.STATE;
import static dev.inlay.spring.values.Shop.Block.TASK;
import static dev.inlay.spring.values.Shop.Block.WORKFLOW;
import static dev.inlay.spring.values.Shop.Version.NEW;
import static dev.inlay.spring.values.Shop.Version.OLD;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.spring.values.Shop.Block;
import dev.inlay.spring.values.Shop.Reading;
import dev.inlay.spring.values.Shop.Version;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowInfo;
import dev.inlay.workflow.WorkflowStatus;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * Two versions of an application form a cluster on one PostgreSQL, through a deployment, a rollback and a second deployment. In each block, a
 * version reads whole what the other has written, or refuses it and leaves it to the writer's version.
 */
@Tag("slow")
class SideBySideTests {

    /** Each cell has the new version as the reader of the old one's values, and then the reverse. */
    private static final String EXPECTED = """
                                 STATE           ACTOR           EVENT           JOB             TASK            WORKFLOW        ACTIVITY
            RENAME               refused/refused refused/refused refused/refused refused/refused refused/refused refused/refused refused/refused
            RENAME_WITH_ALIAS    whole/refused   whole/refused   whole/refused   whole/refused   whole/refused   whole/refused   whole/refused
            ADD                  whole/whole     whole/whole     whole/refused   whole/refused   whole/refused   whole/refused   whole/refused
            REMOVE               whole/whole     whole/whole     whole/refused   whole/refused   whole/refused   whole/refused   whole/refused
            WIDEN                whole/refused   whole/refused   whole/refused   whole/refused   whole/refused   whole/refused   whole/refused
            NARROW               refused/whole   refused/whole   refused/whole   refused/whole   refused/whole   refused/whole   refused/whole
            TO_LIST              refused/refused refused/refused refused/refused refused/refused refused/refused refused/refused refused/refused
            SNAKE_CASE           refused/refused refused/refused refused/refused refused/refused refused/refused refused/refused refused/refused
            WRAP                 refused/refused refused/refused refused/refused refused/refused refused/refused refused/refused refused/refused
            WRAP_WITH_JSON_VALUE whole/whole     whole/whole     whole/whole     whole/whole     whole/whole     whole/whole     whole/whole
            """;

    private static final String WHOLE = "whole";
    private static final String REFUSED = "refused";

    /** The cluster places actors and workflows by a hash. Of this many, each of two instances is all but certain to get one. */
    private static final int SPREAD = 20;

    private static final ConditionFactory SOON = await().pollInSameThread()
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(20))
            .atMost(Duration.ofMinutes(2));

    private record Value(Refactoring refactoring, Block block, int number) {

        String key() {
            return nameOf(refactoring, block) + "-" + number;
        }
    }

    private record Cell(Refactoring refactoring, Block block, Version writer) {}

    private final Map<Version, URLClassLoader> builds = new EnumMap<>(Version.class);
    private final Map<Version, ConfigurableApplicationContext> running = new EnumMap<>(Version.class);
    private final Map<String, Version> writers = new ConcurrentHashMap<>();
    private final Map<String, Set<Reading>> deliveries = new ConcurrentHashMap<>();
    private final Map<Cell, Set<String>> outcomes = new HashMap<>();
    private final Set<Value> edited = new HashSet<>();
    private int lastNumber;
    private EmbeddedPostgres postgres;

    /** The version whose only worker is kept waiting, so that the other one claims the jobs and tasks. */
    private volatile Version busy;

    private final Shop.Journal journal = new Shop.Journal() {
        @Override
        public void written(String key, Version writer) {
            writers.put(key, writer);
        }

        @Override
        public void delivered(String key, Reading reading) {
            deliveries.computeIfAbsent(key, _ -> ConcurrentHashMap.newKeySet()).add(reading);
            if (!key.contains("-event-")) {
                SOON.until(() -> busy != reading.reader());
            }
        }
    };

    @TempDir
    Path folder;

    @BeforeEach
    void prepare() throws IOException {
        postgres = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start();
        for (Version version : Version.values()) {
            builds.put(version, ShopBuild.compile(version, folder));
        }
    }

    @AfterEach
    void stop() throws IOException {
        busy = null;
        running.values().forEach(ConfigurableApplicationContext::close);
        postgres.close();
        for (URLClassLoader build : builds.values()) {
            build.close();
        }
    }

    @Test
    void eachValueIsReadWholeOrRefusedAndKept() throws ClassNotFoundException {
        start(OLD);
        List<Value> ofOld = write(OLD, STATE, ACTOR, WORKFLOW, ACTIVITY);

        start(NEW);
        awaitWorkflowsOnNewVersion();
        read(NEW, ofOld);
        send(OLD);
        send(NEW);
        List<Value> sentByNew = write(NEW, STATE, WORKFLOW);
        read(OLD, sentByNew);
        // These are written where they are hosted, and reach the old version only when they move.
        List<Value> hostedByNew = write(NEW, ACTOR, ACTIVITY).stream()
                .filter(value -> writers.get(value.key()) == NEW)
                .toList();

        running.remove(NEW).close();
        checkKept(OLD, ofOld);
        read(OLD, hostedByNew);

        start(NEW);
        running.remove(OLD).close();
        checkKept(NEW, sentByNew);
        checkKept(NEW, hostedByNew);

        assertThat(table()).isEqualTo(EXPECTED);
    }

    private void start(Version version) throws ClassNotFoundException {
        ClassLoader build = builds.get(version);
        SpringApplicationBuilder application = new SpringApplicationBuilder(build.loadClass(ShopBuild.APPLICATION))
                .resourceLoader(new DefaultResourceLoader(build))
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .initializers(context -> context.getBeanFactory().registerSingleton("journal", journal));
        if (version == NEW) {
            application.properties("spring.jackson.property-naming-strategy=SNAKE_CASE");
        }
        running.put(
                version,
                application.run(
                        "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                        "--spring.datasource.username=postgres",
                        "--inlay.cluster.store=postgresql",
                        // No lease is to end on a busy machine.
                        "--inlay.cluster.lease=10s",
                        "--inlay.jobs.workers=1",
                        "--inlay.host-address=127.0.0.1",
                        "--inlay.isolated=false",
                        "--HOME=" + folder,
                        "--spring.application.name=shop",
                        "--spring.main.banner-mode=off"));
    }

    private static String nameOf(Refactoring refactoring, Block block) {
        return refactoring.label() + "-" + block.name().toLowerCase(Locale.ROOT);
    }

    private Shop shop(Version version, Value value) {
        return running.get(version).getBean(value.refactoring().label(), Shop.class);
    }

    private List<Value> write(Version client, Block... blocks) {
        List<Value> values = new ArrayList<>();
        for (Refactoring refactoring : Refactoring.values()) {
            for (Block block : blocks) {
                for (int i = 0; i < (block == STATE ? 1 : SPREAD); i++) {
                    values.add(write(client, refactoring, block));
                }
            }
        }
        SOON.until(() -> values.stream().map(Value::key).allMatch(writers::containsKey));
        return values;
    }

    private Value write(Version client, Refactoring refactoring, Block block) {
        Value value = new Value(refactoring, block, ++lastNumber);
        shop(client, value).write(block, value.key());
        return value;
    }

    /** Sends until the other version has met a message of each cell. Each message must then arrive, so a refused one is kept. */
    private void send(Version writer) {
        List<Cell> open = new ArrayList<>();
        for (Refactoring refactoring : Refactoring.values()) {
            Stream.of(EVENT, JOB, TASK).forEach(block -> open.add(new Cell(refactoring, block, writer)));
        }
        List<Value> sent = new ArrayList<>();
        busy = writer;
        SOON.pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            judgeDeliveries(sent);
            open.removeIf(cell -> outcomes.containsKey(cell) || hasWaited(cell));
            open.forEach(cell -> sent.add(write(writer, cell.refactoring(), cell.block())));
            assertThat(open).isEmpty();
        });
        busy = null;
        SOON.untilAsserted(() -> assertThat(deliveries.keySet())
                .containsAll(sent.stream().map(Value::key).toList()));
        judgeDeliveries(sent);
        sent.stream().map(this::cellOf).filter(this::hasWaited).forEach(cell -> note(cell, REFUSED));
    }

    private void judgeDeliveries(List<Value> sent) {
        sent.forEach(value -> deliveries.getOrDefault(value.key(), Set.of()).forEach(reading -> judge(value, reading)));
    }

    /** A new instance gets its share of the workflows only some time after its start. */
    private void awaitWorkflowsOnNewVersion() {
        SOON.until(() -> {
            Value probe = write(NEW, Refactoring.WRAP_WITH_JSON_VALUE, WORKFLOW);
            shop(NEW, probe).finish(WORKFLOW, probe.key());
            return workflows(NEW).result(probe.key(), Reading.class).reader() == NEW;
        });
    }

    private BlockingWorkflowClient workflows(Version version) {
        return running.get(version).getBean(BlockingWorkflowClient.class);
    }

    private boolean hasWaited(Cell cell) {
        return running.get(cell.writer().other()).getBean(InlayRuntime.class).client(Contracts.class).waiting().stream()
                .anyMatch(work -> work.name().contains(nameOf(cell.refactoring(), cell.block())));
    }

    /** The old version also saves what it has read of the new one. */
    private void read(Version client, List<Value> values) {
        values.stream()
                .filter(SideBySideTests::isInWorkflow)
                .forEach(value -> shop(client, value).finish(value.block(), value.key()));
        for (Value value : values) {
            if (isInWorkflow(value)) {
                readWorkflow(client, value);
                continue;
            }
            try {
                judge(value, shop(client, value).read(value.block(), value.key()));
            } catch (RuntimeException refusal) {
                noteRefusal(value, refusal.getMessage());
            }
            if (client == OLD) {
                edit(value);
            }
        }
    }

    private void edit(Value value) {
        try {
            shop(OLD, value).edit(value.block(), value.key());
            edited.add(value);
        } catch (RuntimeException refusal) {
            noteRefusal(value, refusal.getMessage());
        }
    }

    private static boolean isInWorkflow(Value value) {
        return value.block() == WORKFLOW || value.block() == ACTIVITY;
    }

    private void readWorkflow(Version client, Value value) {
        BlockingWorkflowClient workflows = workflows(client);
        WorkflowInfo info = SOON.alias(value.key())
                .until(
                        () -> workflows.get(value.key()),
                        each -> each.status() == WorkflowStatus.COMPLETED || each.stuckReason() != null);
        if (info.status() == WorkflowStatus.COMPLETED) {
            judge(value, workflows.result(value.key(), Reading.class));
        } else {
            noteRefusal(value, info.stuckReason());
        }
    }

    /** While only the writer's version runs. */
    private void checkKept(Version writer, List<Value> values) {
        BlockingWorkflowClient workflows = workflows(writer);
        for (Value value : values) {
            if (isInWorkflow(value)) {
                SOON.alias(value.key()).until(() -> workflows.get(value.key()).status() == WorkflowStatus.COMPLETED);
                judge(value, workflows.result(value.key(), Reading.class));
            } else {
                judge(value, shop(writer, value).read(value.block(), value.key()));
            }
        }
    }

    private Cell cellOf(Value value) {
        return new Cell(value.refactoring(), value.block(), writers.get(value.key()));
    }

    private void judge(Value value, Reading reading) {
        Cell cell = cellOf(value);
        Refactoring.Fields written = value.refactoring().fieldsOf(cell.writer());
        boolean isOwn = reading.reader() == cell.writer();
        String whole = isOwn ? written.whole() : written.wholeForOther();
        if (!reading.equals(new Reading(reading.reader(), edited.contains(value), whole))) {
            note(cell, reading.toString());
        } else if (!isOwn) {
            note(cell, WHOLE);
        }
    }

    private void noteRefusal(Value value, String message) {
        note(cellOf(value), Objects.toString(message).contains("cure: ") ? REFUSED : "failed with " + message);
    }

    private void note(Cell cell, String outcome) {
        outcomes.computeIfAbsent(cell, _ -> new TreeSet<>()).add(outcome);
    }

    private String table() {
        StringBuilder table =
                new StringBuilder(row("", Stream.of(Block.values()).map(Block::name)));
        for (Refactoring refactoring : Refactoring.values()) {
            table.append(row(
                    refactoring.name(),
                    Stream.of(Block.values())
                            .map(block -> outcomeOf(new Cell(refactoring, block, OLD)) + "/"
                                    + outcomeOf(new Cell(refactoring, block, NEW)))));
        }
        return table.toString();
    }

    private String outcomeOf(Cell cell) {
        return String.join(" and ", outcomes.getOrDefault(cell, Set.of("never met")));
    }

    private static String row(String title, Stream<String> cells) {
        return ("%-21s".formatted(title) + cells.map("%-15s"::formatted).collect(joining(" "))).stripTrailing() + "\n";
    }
}

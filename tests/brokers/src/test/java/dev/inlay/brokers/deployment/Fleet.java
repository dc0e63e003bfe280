package dev.inlay.brokers.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.brokers.PostgresServer;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.ContractDocuments;
import dev.inlay.internal.contract.ContractEntry;
import dev.inlay.testkit.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The compiled versions of the {@link Shop}, its processes and its database. */
final class Fleet implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String HEAD = """
            package shop;
            import static shop.Method.*;
            import com.fasterxml.jackson.annotation.JsonAlias;
            import dev.inlay.actor.*; import dev.inlay.job.*; import dev.inlay.pubsub.*; import dev.inlay.workflow.*;
            import dev.inlay.brokers.deployment.Shop;
            import java.time.Duration;
            import org.springframework.stereotype.Component;
            @org.springframework.boot.autoconfigure.SpringBootApplication
            public class Main { public static void main(String[] arguments) { Shop.run(Main.class, arguments); } }
            """;

    record Instance(int number, Version version, ChildProcess process) {

        List<String> printed(String word) {
            String start = "> " + word + " ";
            return process.lines().stream()
                    .filter(line -> line.startsWith(start) && line.endsWith(" ."))
                    .map(line -> line.substring(start.length(), line.length() - 2))
                    .toList();
        }

        List<ContractEntry> contract() {
            Map<?, ?> document =
                    JsonCodec.standard().decode(printed("contract").get(0).getBytes(UTF_8), Map.class);
            return ContractDocuments.read(document);
        }
    }

    /** @param writers the versions that may have stored it */
    record Item(String id, Case of, Set<Version> writers) {
        @Override
        public String toString() {
            return id;
        }
    }

    private final Path home;
    private final PostgresServer server;
    private final JdbcTemplate sql;
    private final List<Instance> all = new ArrayList<>();
    private final List<Instance> running = new ArrayList<>();
    private final List<Item> items = new ArrayList<>();

    Fleet(Path home, List<Case> cases) throws IOException {
        this.home = home;
        for (Version version : Version.values()) {
            compile(version, cases);
        }
        this.server = PostgresServer.start();
        this.sql = new JdbcTemplate(new DriverManagerDataSource(server.jdbcUrl("postgres")));
        sql.execute("create table items (id text primary key, department text, creator int, token text,"
                + " state text default 'held', has_begun boolean default false)");
        sql.execute("create table notes (id text, arrived text)");
    }

    private void compile(Version version, List<Case> cases) throws IOException {
        Path folder = Files.createDirectory(home.resolve(version.name()));
        String constants = "enum Method { CARD" + (version == Version.OLD ? "" : ", WALLET") + " }\n";
        Path source = Files.writeString(
                folder.resolve("Main.java"),
                HEAD
                        + constants
                        + cases.stream().map(each -> each.source(version)).collect(Collectors.joining("\n")));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-parameters",
                                "-g",
                                "-d",
                                folder.toString(),
                                source.toString()))
                .isZero();
    }

    Instance start(Version version, String... properties) {
        int number = all.size();
        List<String> command = new ArrayList<>(ChildProcess.javaCommand(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx384m",
                        "-Dinstance=" + number,
                        "-Dreplays=" + (version == Version.CURED)),
                "shop.Main",
                "--spring.application.name=shop",
                "--spring.main.web-application-type=none",
                "--spring.datasource.url=" + server.jdbcUrl("postgres"),
                "--inlay.cluster.store=postgresql",
                "--inlay.shutdown-grace=500ms",
                "--inlay.cluster.lease=10s",
                "--inlay.host-address=127.0.0.1"));
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, home.resolve(version.name()) + File.pathSeparator + command.get(classPath));
        command.addAll(List.of(properties));
        Instance instance = new Instance(
                number,
                version,
                ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve(number + ".log")));
        all.add(instance);
        instance.process().awaitReady(() -> !instance.printed("contract").isEmpty());
        running.add(instance);
        return instance;
    }

    List<Instance> running() {
        return List.copyOf(running);
    }

    void stop(Instance instance) {
        running.remove(instance);
        instance.process().handle().destroy();
        assertThat(instance.process().handle().onExit()).succeedsWithin(LIMIT);
    }

    void kill(Instance instance) {
        running.remove(instance);
        instance.process().handle().destroyForcibly();
    }

    /** Has the instance store one item of each case, and does not wait for that. */
    List<Item> order(Instance creator, List<Case> cases, Set<Version> hosts) {
        List<Item> ordered = new ArrayList<>();
        for (Case each : cases) {
            Item item = new Item(
                    "%s-%04d".formatted(each.name(), items.size()),
                    each,
                    each.kind().isWrittenByCaller() ? Set.of(creator.version()) : hosts);
            sql.update(
                    "insert into items (id, department, creator) values (?, ?, ?)",
                    item.id(),
                    each.name(),
                    creator.number());
            items.add(item);
            ordered.add(item);
        }
        return ordered;
    }

    /** Returns when one item of each case is stored. */
    List<Item> store(Instance creator, List<Case> cases) {
        Set<Version> hosts = EnumSet.noneOf(Version.class);
        running.forEach(instance -> hosts.add(instance.version()));
        List<Item> ordered = order(creator, cases, hosts);
        awaitNone("are not stored", () -> without(ordered, accepted()));
        return ordered;
    }

    /** Those for which the call that stores them has returned. */
    List<Item> accepted() {
        return having("select id from items where token is not null");
    }

    List<Item> ended() {
        return having("select id from notes");
    }

    private List<Item> having(String query) {
        Set<String> ids = Set.copyOf(sql.queryForList(query, String.class));
        return items.stream().filter(item -> ids.contains(item.id())).toList();
    }

    static List<Item> without(List<Item> items, List<Item> others) {
        return items.stream().filter(item -> !others.contains(item)).toList();
    }

    /** Lets any instance read them. */
    void release(List<Item> stored) {
        stored.forEach(
                item -> sql.update("update items set state = 'releasing' where id = ? and state = 'held'", item.id()));
    }

    /** All that have run so far, each time. */
    void assertRightValues() {
        List<String> wrong = new ArrayList<>();
        sql.query("select id, arrived from notes", row -> {
            String id = row.getString(1);
            String note = row.getString(2);
            Item item = items.stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst()
                    .orElseThrow();
            if (item.writers().stream().noneMatch(writer -> item.of().isRight(note, writer))) {
                wrong.add(id + " of " + item.writers() + " ran as " + note);
            }
        });
        assertThat(wrong).isEmpty();
    }

    void awaitNone(String problem, Supplier<List<Item>> remaining) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() ->
                        assertThat(remaining.get()).as("items that " + problem).isEmpty());
    }

    @Override
    public void close() throws IOException {
        all.forEach(instance -> instance.process().handle().destroyForcibly());
        all.forEach(instance -> instance.process().lines().stream()
                .filter(line ->
                        line.matches(".* (WARN|ERROR) .*|> failed.*") && !line.matches(".*(not begun yet|has ended)"))
                .distinct()
                .limit(40)
                .forEach(line -> System.out.println(instance.number() + " " + instance.version() + ": " + line)));
        all.forEach(instance -> instance.process().close());
        server.close();
    }
}

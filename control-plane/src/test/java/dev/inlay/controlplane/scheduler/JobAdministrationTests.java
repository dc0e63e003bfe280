package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.controlplane.scheduler.admin.AdministrationServer;
import dev.inlay.controlplane.scheduler.store.TestDatabase;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicy;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicyDrop;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.netty.resources.LoopResources;

/** The requests of {@code inlay scheduler}, beside a scheduler that uses the same database. */
@SuppressWarnings("NullAway.Init")
class JobAdministrationTests {

    private static final Job LATER = Job.newBuilder().setDueTime("1h").build();

    @TempDir
    Path folder;

    private final int port = FreePorts.find();
    private final int adminPort = FreePorts.find();
    private final LoopResources loops = LoopResources.create("test", 1, 2, true);
    private SchedulerServer scheduler;
    private AdministrationServer server;
    private TestApp shop;

    /** @param end the number of jobs, or the reason of a failure */
    private record Response(List<List<String>> jobs, ByteString records, String end) {}

    private void start(String database) throws IOException, SQLException {
        String url = database.equals("sqlite") ? "jdbc:sqlite:" + folder.resolve("jobs.db") : TestDatabase.create();
        scheduler = TestScheduler.start(port, url, loops, TimeSource.system());
        server = new AdministrationServer(adminPort, url, new Properties());
        server.start();
        shop = new TestApp("shop", port);
    }

    @AfterEach
    void stop() {
        shop.close();
        server.stop();
        scheduler.stop();
        loops.dispose();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void anImportRestoresDataAndProgressOfAnExport(String database) throws Exception {
        start(database);
        Any data = Any.newBuilder().setValue(ByteString.copyFromUtf8("tea")).build();
        shop.schedule(
                "report",
                Job.newBuilder()
                        .setSchedule("@every 1h")
                        .setDueTime("0s")
                        .setTtl("9h")
                        .setData(data)
                        .build());
        shop.watch(TestApp.Answer.SUCCESS);
        await().until(() ->
                request("get", "app/shop/report").jobs().get(0).get(8).equals("1"));
        // More than a page.
        IntStream.range(0, 260).parallel().forEach(number -> shop.schedule("later-" + number, LATER));
        Response before = request("list", "all");
        ByteString export = request("export").records();

        assertThat(request("delete-all", "all").end()).isEqualTo("261");
        assertThat(shop.names()).isEmpty();
        assertThat(request(export, "import").end()).isEqualTo("261");

        assertThat(request("list", "all")).isEqualTo(before);
        assertThat(shop.get("report").getData()).isEqualTo(data);
        List<String> report = before.jobs().get(260);
        Instant begin = Instant.parse(report.get(2));
        assertThat(report.subList(0, 9))
                .containsExactly(
                        "default",
                        "app/shop/report",
                        begin.toString(),
                        begin.plus(Duration.ofHours(9)).toString(),
                        "@every 1h",
                        "0s",
                        "9h",
                        "",
                        "1");
    }

    @Test
    void theRunningSchedulerTriggersAnImportedJobButNoDeletedOne() throws Exception {
        start("sqlite");
        Job now = Job.newBuilder().setDueTime("0s").build();
        shop.schedule("imported", now);
        ByteString export = request("export").records();
        shop.schedule("deleted", now);
        assertThat(request("delete", "app/shop/imported", "app/shop/deleted").end())
                .isEqualTo("2");

        request(export, "import");
        shop.watch(TestApp.Answer.SUCCESS);

        await().until(() -> shop.names().isEmpty());
        assertThat(shop.receivedNames()).containsExactly("imported");
    }

    @Test
    void aNameOrGroupOnlyMatchesItsOwnJobs() throws Exception {
        start("sqlite");
        schedule(TestJobs.ofApp("shop"));
        schedule(TestJobs.ofApp("shop2"));
        schedule(TestJobs.ofApp("shop").toBuilder().setNamespace("other").build());
        schedule(TestJobs.ofActor("Cart", "1"));
        schedule(TestJobs.ofActor("Cart", "10"));
        schedule(TestJobs.ofActor("dapr.internal.default.shop.workflow", "w"));
        schedule(TestJobs.ofActor("dapr.internal.default.shop.activity", "w::0"));
        assertThat(names("activity")).containsExactly("activity/shop/w::0");
        for (String name : names("all")) {
            assertThat(request("get", name).jobs().get(0).get(1)).isEqualTo(name);
        }

        assertThat(request("delete", "app/shop/run-activity", "app/shop/missing")
                        .end())
                .contains("missing' not found");
        assertThat(request("delete-all", "app/").end()).contains("is not a group of jobs");
        assertThat(request("delete-all", "app/shop").end()).isEqualTo("1");
        assertThat(request("delete-all", "actor/Cart/1").end()).isEqualTo("1");
        assertThat(request("delete-all", "workflow/shop/w").end()).isEqualTo("2");

        assertThat(names("all")).containsExactly("app/shop2/run-activity", "actor/Cart/10/run-activity");
        assertThat(request("export").end()).as("with the other namespace").isEqualTo("3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    @Tag("slow")
    void failedTriggersAreListedRetriedAndDiscardedButAreNoJobs(String database) throws Exception {
        start(database);
        Job dropped = Job.newBuilder()
                .setDueTime("2020-01-01T00:00:00Z")
                .setFailurePolicy(JobFailurePolicy.newBuilder().setDrop(JobFailurePolicyDrop.getDefaultInstance()))
                .build();
        shop.schedule("order", dropped);
        shop.watch(TestApp.Answer.FAILURE);
        try (TestApp cafe = new TestApp("cafe", port)) {
            cafe.schedule("brew", dropped);
            cafe.watch(TestApp.Answer.FAILURE);
            await().until(() -> request("list-failed").end().equals("2"));
        }
        List<List<String>> failed = request("list-failed").jobs();
        String order = failed.get(1).get(1);

        assertThat(failed.get(0).get(2)).isEqualTo("app/cafe/brew");
        assertThat(failed.get(1))
                .containsExactly(
                        "default",
                        order,
                        "app/shop/order",
                        "2020-01-01T00:00:00Z",
                        failed.get(1).get(4),
                        "1",
                        "");
        assertThat(names("all")).isEmpty();
        assertThat(request("export").end()).isEqualTo("0");
        assertThat(request("discard-failed", order, "missing").end()).contains("'missing' not found");
        assertThat(request("retry-failed", order).end()).isEqualTo("1");
        await().until(() ->
                shop.receivedNames().size() == 2 && request("list-failed").end().equals("2"));
        assertThat(request("discard-failed", "all").end()).isEqualTo("2");
        assertThat(request("list-failed").jobs()).isEmpty();
    }

    @Test
    void aDamagedRecordIsRejected() throws Exception {
        start("sqlite");
        shop.schedule("order", LATER);
        String export = request("export").records().toString(StandardCharsets.ISO_8859_1);

        assertThat(request(ByteString.copyFrom(export.replace("1h", "xx"), StandardCharsets.ISO_8859_1), "import")
                        .end())
                .contains("xx");
        assertThat(request(ByteString.copyFromUtf8("huge"), "import").end()).contains("expected: at most");
        assertThat(shop.get("order").getDueTime()).isEqualTo("1h");
    }

    private void schedule(JobMetadata metadata) {
        shop.api()
                .scheduleJob(shop.request("run-activity", LATER).toBuilder()
                        .setMetadata(metadata)
                        .build());
    }

    private List<String> names(String kind) throws IOException {
        return request("list", kind).jobs().stream().map(job -> job.get(1)).toList();
    }

    private Response request(String action, String... arguments) throws IOException {
        return request(ByteString.EMPTY, action, arguments);
    }

    private Response request(ByteString records, String action, String... arguments) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), adminPort)) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            for (String text : List.of("inlay-jobs/1", action, "default")) {
                out.writeUTF(text);
            }
            out.writeInt(arguments.length);
            for (String argument : arguments) {
                out.writeUTF(argument);
            }
            records.writeTo(out);
            out.writeInt(0);
            return read(new DataInputStream(socket.getInputStream()));
        }
    }

    private static Response read(DataInputStream in) throws IOException {
        List<List<String>> jobs = new ArrayList<>();
        ByteString.Output bytes = ByteString.newOutput();
        DataOutputStream records = new DataOutputStream(bytes);
        String tag = in.readUTF();
        for (; tag.equals("job") || tag.equals("failed-trigger"); tag = in.readUTF()) {
            List<String> fields = new ArrayList<>();
            while (fields.size() < (tag.equals("job") ? 10 : 7)) {
                fields.add(in.readUTF());
            }
            jobs.add(fields);
        }
        for (; tag.equals("record"); tag = in.readUTF()) {
            int length = in.readInt();
            records.writeInt(length);
            records.write(in.readNBytes(length));
        }
        return new Response(
                jobs, bytes.toByteString(), tag.equals("done") ? Long.toString(in.readLong()) : in.readUTF());
    }
}

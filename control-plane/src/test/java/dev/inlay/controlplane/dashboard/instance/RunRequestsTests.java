package dev.inlay.controlplane.dashboard.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.controlplane.dashboard.log.LogStore;
import dev.inlay.controlplane.dashboard.manifest.LocalManifests;
import dev.inlay.controlplane.dashboard.viewer.LocalAccess;
import dev.inlay.controlplane.dashboard.viewer.LocalViewer;
import dev.inlay.dashboard.internal.instance.AppControl;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.page.Dashboard;
import dev.inlay.dashboard.internal.page.PageRequest;
import dev.inlay.dashboard.internal.page.PageResponse;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

class RunRequestsTests {

    @TempDir
    private Path folder;

    @BeforeEach
    void registerRuns() throws IOException {
        Files.writeString(folder.resolve("7.json"), """
                {"pid": 7, "apps": [{"appId": "running one", "pid": 8}], "stopped": ["ended"]}""");
        Files.writeString(folder.resolve("9.json"), """
                {"pid": 9, "apps": [{"appId": "left behind", "pid": 8}]}""");
    }

    private PageResponse submit(String form) {
        AppControl control = new RunRequests(new LocalRuns(folder, id -> id != 9));
        TimeSource time = TimeSource.system();
        Access access =
                new LocalAccess(new LocalViewer(new LogStore(1), new LocalManifests(time), control), "secret", 1);
        MessageHeaders headers = MessageHeaders.builder()
                .set("Host", "localhost")
                .set("Authorization", "Bearer secret")
                .build();
        Mono<Map<String, String>> fields = access.visit(headers, "")
                .map(visit -> PageRequest.decodeForm(
                        (form + "&token=" + visit.formToken()).getBytes(StandardCharsets.UTF_8)));
        RuntimeApi api = new RuntimeApi(new HttpTransport(LoopResources.create("test"), time, ""));
        return Dashboard.routes(new Fleet(List::of, api, time), api, new TraceStore(1), time)
                .answer(new PageRequest(HttpVerb.POST, "/control", headers, fields), access)
                .blockOptional()
                .orElseThrow();
    }

    private List<String> requests() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().matches(".*/7\\.\\d+\\.request"))
                    .map(file -> {
                        try {
                            return Files.readString(file);
                        } catch (IOException e) {
                            return e.toString();
                        }
                    })
                    .toList();
        }
    }

    @Test
    void theRunIsAskedToStopAnApplication() throws IOException {
        assertThat(submit("action=stop&id=running+one").headers().first("Location"))
                .isEqualTo("/applications/running%20one");

        assertThat(requests()).singleElement().asString().contains("\"stop\"", "\"running one\"");
    }

    @Test
    void anApplicationThatHasEndedCanBeStarted() throws IOException {
        assertThat(submit("action=restart&id=ended").headers().first("Location"))
                .isEqualTo("/applications/ended");

        assertThat(requests()).singleElement().asString().contains("\"restart\"", "\"ended\"");
    }

    @Test
    void withoutItsRunAnApplicationCannotBeStarted() throws IOException {
        assertThat(submit("action=restart&id=left+behind").body())
                .contains("Not done", "no inlay run has an application &#39;left behind&#39;");

        assertThat(requests()).isEmpty();
    }
}

package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.dashboard.internal.viewer.TokenAccess;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class PageRoutesTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final ObjectMapper json = new ObjectMapper();
    private final Access access = new TokenAccess(
            new ApplicationViewer("ann", true, false), "secret", new TokenAccess.Cookie("session", ""), "");

    private PageResponse getSlowPage(String accept) {
        Page page = new Page(
                "/slow",
                "message",
                parameters -> Mono.fromSupplier(
                        () -> Map.of("title", "slow", "text", "holds up: " + Schedulers.isInNonBlockingThread())));
        Templates templates = new Templates(json, new Texts(ZoneOffset.UTC, TimeSource.system()), anyone -> Set.of());
        MessageHeaders headers = MessageHeaders.builder()
                .set("Authorization", "Bearer secret")
                .set("Accept", accept)
                .build();
        return new PageRoutes(List.of(page), List.of(), new PageRenderer(templates, json), null, TimeSource.system())
                .answer(new PageRequest(HttpVerb.GET, "/slow", headers, Mono.empty()), access)
                .subscribeOn(Schedulers.parallel())
                .block(LIMIT);
    }

    @Test
    void aPageMayTakeItsTimeWithoutHoldingUpOthers() {
        assertThat(getSlowPage("text/html").body()).contains("holds up: false");
        assertThat(getSlowPage("text/event-stream").updates().blockFirst(LIMIT)).contains("holds up: false");
    }

    @Test
    void aLibraryThatDoesNotFitFailsTheRequestWithItsCause() {
        Templates templates = new Templates(json, new Texts(ZoneOffset.UTC, TimeSource.system()), anyone -> {
            throw new NoSuchMethodError("ognl.OgnlContext");
        });
        Access.Visit visit = new Access.Visit(new ApplicationViewer("ann", true, false), "token");

        assertThatThrownBy(() -> new PageRenderer(templates, json)
                        .html(200, "message", Map.of(), visit, "")
                        .block(LIMIT))
                .hasMessageContainingAll("NoSuchMethodError", "the version of OGNL");
    }

    @ParameterizedTest
    @CsvSource({"/, .", "/jobs, .", "/applications/shop, ..", "/a/b/, ../.."})
    void theRootIsFoundFromAnyPath(String path, String root) {
        assertThat(Links.relativeRoot(path)).isEqualTo(root);
    }
}

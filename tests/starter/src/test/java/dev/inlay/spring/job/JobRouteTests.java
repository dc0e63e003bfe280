package dev.inlay.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.RouteHeader;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.spring.apps.TestApplications;
import dev.inlay.spring.internal.serving.HiddenPaths;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runtime can tell a route that answers a job with 404 from a missing one. */
@ExtendWith(TestApplications.Provider.class)
class JobRouteTests {

    private static boolean reportsRoute(AppChannel application, InvokeRequest request) {
        InvokeResponse response =
                Objects.requireNonNull(application.invoke(request).block(Duration.ofSeconds(30)));
        response.body().release();
        assertThat(response.status()).isEqualTo(404);
        return response.headers().contains(RouteHeader.NAME);
    }

    private static InvokeRequest job(String name) {
        return new InvokeRequest("callee", "POST", "job/" + name);
    }

    private static InvokeRequest asking(String name) {
        return job(name).withHeader(RouteHeader.NAME, RouteHeader.VALUE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRouteThatHasMatchedIsReportedOnRequest(boolean isServlet, TestApplications apps) {
        AppChannel application = new HiddenPaths(List.of("actuator"))
                .hideFrom((isServlet ? apps.servlet() : apps.reactive()).getBean(AppChannel.class));

        assertThat(application.reportsRoutes()).isTrue();
        assertThat(reportsRoute(application, asking("returns-404"))).isTrue();
        assertThat(reportsRoute(application, asking("throws-404"))).isTrue();
        assertThat(reportsRoute(application, asking("missing"))).isFalse();
        assertThat(reportsRoute(application, job("returns-404"))).isFalse();
    }
}

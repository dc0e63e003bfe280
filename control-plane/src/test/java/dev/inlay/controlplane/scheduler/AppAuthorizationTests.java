package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.controlplane.identity.CallerIdentity;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.protocol.internal.scheduler.ConcurrencyLimit;
import dev.inlay.protocol.internal.scheduler.ConcurrencyLimitActor;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestInitial;
import dev.inlay.testkit.internal.job.TestJobs;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AppAuthorizationTests {

    private static final WatchJobsRequestInitial SHOP = WatchJobsRequestInitial.newBuilder()
            .setNamespace("default")
            .setAppId("shop")
            .build();

    private final AtomicInteger rejected = new AtomicInteger();
    private final AppAuthorization authorization = new AppAuthorization(true, rejected::incrementAndGet);

    private static Runnable as(String namespace, String appId, Runnable check) {
        return CallerIdentity.contextOf(new SpiffeId("cluster.local", namespace, appId))
                .wrap(check);
    }

    private void assertRejected(Status.Code code, Runnable call) {
        int before = rejected.get();
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(call::run)
                .satisfies(error -> assertThat(error.getStatus().getCode()).isEqualTo(code));
        assertThat(rejected).hasValue(before + 1);
    }

    @Test
    void anApplicationManagesOnlyItsOwnJobs() {
        Runnable check = () -> authorization.check(TestJobs.ofApp("shop"));

        assertThatCode(as("default", "shop", check)::run).doesNotThrowAnyException();
        assertRejected(Status.Code.PERMISSION_DENIED, as("default", "thief", check));
        assertRejected(Status.Code.PERMISSION_DENIED, as("other", "shop", check));
        assertRejected(Status.Code.UNAUTHENTICATED, check);
    }

    @Test
    void anApplicationReceivesOnlyTheRemindersOfItsOwnWorkflows() {
        WatchJobsRequestInitial own = SHOP.toBuilder()
                .addActorTypes("Cart")
                .addActorTypes("dapr.internal.default.shop.workflow")
                .build();
        WatchJobsRequestInitial foreign = SHOP.toBuilder()
                .addActorTypes("dapr.internal.default.bank.workflow")
                .build();
        WatchJobsRequestInitial limit = SHOP.toBuilder()
                .addConcurrencyLimits(ConcurrencyLimit.newBuilder()
                        .setMaxConcurrent(1)
                        .setActor(ConcurrencyLimitActor.newBuilder().setType("dapr.internal.default.bank.activity")))
                .build();

        assertThatCode(as("default", "shop", () -> authorization.check(own))::run)
                .doesNotThrowAnyException();
        assertRejected(Status.Code.PERMISSION_DENIED, as("default", "shop", () -> authorization.check(foreign)));
        assertRejected(Status.Code.PERMISSION_DENIED, as("default", "shop", () -> authorization.check(limit)));
    }
}

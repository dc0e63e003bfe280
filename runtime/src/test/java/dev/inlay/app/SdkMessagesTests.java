package dev.inlay.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageHeaders;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobData;
import dev.inlay.scheduler.JobKey;
import dev.inlay.scheduler.JobTarget;
import io.dapr.v1.CommonProtos;
import io.dapr.v1.DaprJobsProtos;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The released methods still take and return the classes of {@code dapr-sdk-autogen}. */
@SuppressWarnings("deprecation")
class SdkMessagesTests {

    @Test
    void aRequestBecomesTheMessageOfTheSdk() {
        CommonProtos.InvokeRequest.Builder message = CommonMessages.of(new InvokeRequest("orders", "PUT", "order"));

        assertThat(message.getMethod()).isEqualTo("order");
        assertThat(CommonMessages.verb(message.getHttpExtension())).isEqualTo("PUT");
    }

    @Test
    void anEventBecomesTheMessageOfTheSdk() {
        byte[] json = "{}".getBytes(UTF_8);
        TopicEvent event = new TopicEvent(
                "1",
                "shop",
                "order",
                "1.0",
                "application/json",
                json,
                json,
                "orders",
                "pubsub",
                "",
                MessageHeaders.empty());

        assertThat(TopicCallbacks.message(event).getTopic()).isEqualTo("orders");
    }

    @Test
    void aFailurePolicyIsWrittenToAndReadFromTheMessagesOfTheSdk() {
        FailurePolicy policy = new FailurePolicy.Constant(Duration.ofSeconds(2), 3);
        JobKey key = new JobKey(new JobTarget.Application(), "report");
        Job job = new Job(key, "@daily", null, null, null, JobData.NONE, policy);

        DaprJobsProtos.Job message =
                JobMessages.write(job, DaprJobsProtos.Job.newBuilder()).build();

        assertThat(message.getFailurePolicy()).isEqualTo(JobMessages.policy(policy));
        assertThat(JobMessages.policy(message.getFailurePolicy())).isEqualTo(policy);
        assertThat(JobMessages.read(key, message).failurePolicy()).isEqualTo(policy);
    }
}

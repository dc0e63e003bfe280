package dev.inlay.internal.network.invoke;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.resiliency.StatusCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class InvokeOutcomesTests {

    private static InvokeResponse answer(int status) {
        return new InvokeResponse(status, MessageHeaders.empty(), MessageBody.empty());
    }

    @ParameterizedTest
    @EnumSource
    void errorsCountForCircuitBreakersEvenIfTheBodyWasStreamed(InvokeOutcomes outcomes) {
        assertThat(outcomes.failureOf(answer(500))).isNotNull();
        assertThat(outcomes.failureOf(answer(302))).isNull();
    }

    @Test
    void grpcStatusesAreComparedWithGrpcCodes() {
        InvokeResponse unavailable = new InvokeResponse(
                503, MessageHeaders.empty(), MessageBody.empty(), new GrpcOutcome(14, "going down", List.of()));
        assertThat(InvokeOutcomes.REPLAYABLE.failureOf(unavailable)).isEqualTo(StatusCode.grpc(14));
        assertThat(InvokeOutcomes.REPLAYABLE.failureOf(
                        new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty(), GrpcOutcome.OK)))
                .isNull();
    }

    @Test
    void onlyRequestsThatCanBeSentAgainAreRetried() {
        assertThat(InvokeOutcomes.REPLAYABLE.isRetryable(new RuntimeException()))
                .isTrue();
        assertThat(InvokeOutcomes.STREAMING.isRetryable(new RuntimeException())).isFalse();
    }
}

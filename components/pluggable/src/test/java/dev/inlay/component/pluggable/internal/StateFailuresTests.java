package dev.inlay.component.pluggable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.BadRequest.FieldViolation;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import dev.inlay.error.ComponentError;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.ErrorDetail;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import io.grpc.protobuf.StatusProto;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateFailuresTests {

    private static final List<StoreOperation> DELETION = List.of(new StoreDelete("k"));

    @Test
    void onlyADetailAboutTheEtagTellsARefusedEtag() {
        assertThat(StateFailures.of(failure(Code.FAILED_PRECONDITION, violation("etag")), DELETION))
                .isInstanceOf(EtagMismatchException.class);
        assertThat(StateFailures.of(failure(Code.INVALID_ARGUMENT, violation("etag")), DELETION))
                .isInstanceOf(InvalidEtagException.class);

        Throwable other = failure(Code.FAILED_PRECONDITION, violation("key"));
        assertThat(StateFailures.of(other, DELETION)).isSameAs(other);
        Throwable bare = failure(Code.FAILED_PRECONDITION);
        assertThat(StateFailures.of(bare, DELETION)).isSameAs(bare);
    }

    @Test
    void anErrorThatTheComponentDescribesKeepsItsStatuses() {
        ErrorInfo info = ErrorInfo.newBuilder()
                .setDomain("acme.example")
                .setReason("DISK_LOST")
                .putMetadata("kit_error", "true")
                .putMetadata("http_code", "506")
                .putMetadata("tag", "ERR_ACME")
                .build();

        assertThat(StateFailures.of(failure(Code.DATA_LOSS, info)))
                .isInstanceOfSatisfying(ComponentError.class, error -> {
                    assertThat(error.code().code()).isEqualTo("ERR_ACME");
                    assertThat(error.httpStatus()).isEqualTo(506);
                    assertThat(error.grpcStatus()).isEqualTo(GrpcStatus.DATA_LOSS);
                    assertThat(error.quoted()).isEqualTo("api error: code = DataLoss desc = it failed");
                    assertThat(error.details())
                            .containsExactly(new ErrorDetail.Info("acme.example", "DISK_LOST", null));
                });
        Throwable wrong = failure(
                Code.DATA_LOSS, info.toBuilder().putMetadata("http_code", "1").build());
        assertThat(StateFailures.of(wrong)).isSameAs(wrong);
    }

    @Test
    void keysThatWereAbsentDoNotFailABulkDelete() {
        ErrorInfo affected = ErrorInfo.newBuilder()
                .putMetadata("expected", "2")
                .putMetadata("affected", "1")
                .build();
        assertThat(StateFailures.isOfAbsentKeys(failure(Code.INTERNAL, affected)))
                .isTrue();
        assertThat(StateFailures.isOfAbsentKeys(failure(Code.INTERNAL))).isFalse();
    }

    private static BadRequest violation(String field) {
        return BadRequest.newBuilder()
                .addFieldViolations(FieldViolation.newBuilder().setField(field))
                .build();
    }

    private static Throwable failure(Code code, Message... details) {
        Status.Builder status = Status.newBuilder().setCode(code.getNumber()).setMessage("it failed");
        for (Message detail : details) {
            status.addDetails(Any.pack(detail));
        }
        return StatusProto.toStatusRuntimeException(status.build());
    }
}

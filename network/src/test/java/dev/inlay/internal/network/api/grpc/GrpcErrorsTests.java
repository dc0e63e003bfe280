package dev.inlay.internal.network.api.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.ComponentError;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.ErrorDetail;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.telemetry.Telemetry;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;

class GrpcErrorsTests {

    @Test
    void anErrorThatAComponentDescribesIsReturnedAsItIs() {
        ComponentError diskLost = new ComponentError(
                "ERR_DISK",
                506,
                GrpcStatus.DATA_LOSS,
                "DataLoss",
                "disk lost",
                new ErrorDetail.Info("acme.example", "DISK", null),
                null);

        StatusRuntimeException returned = new GrpcErrors(new AppIdentity("app", ""), Telemetry.none())
                .of(new InlayException(StateError.GET, "fail to get k", diskLost));

        assertThat(returned.getStatus().getCode()).isEqualTo(Status.Code.DATA_LOSS);
        assertThat(returned.getStatus().getDescription()).isEqualTo("disk lost");
    }
}

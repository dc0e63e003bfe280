package dev.inlay.internal.job.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.ContractStore;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.time.TimeSource;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class NewParameterTests implements ContractStore {

    interface Refunds {
        void refund(long order, int cents, boolean isUrgent, String reason);
    }

    @Test
    void aNewPrimitiveGetsNoNullWhichJackson3WouldRefuse() {
        Method method = Refunds.class.getDeclaredMethods()[0];
        JsonCodec json = JsonCodec.standard();
        ContractReader reader = new Contracts(this, json, TimeSource.system())
                .declare(
                        Declaration.of(WorkKind.TASK, "refund")
                                .withParameters(method, List.of(method.getGenericParameterTypes())),
                        json);

        byte[] data = new StoredArguments(reader, true)
                .read(new JobData("", "[7]".getBytes(UTF_8)))
                .block();

        assertThat(data).asString(UTF_8).isEqualTo("[7,0,false,null]");
    }

    @Override
    public Mono<String> read() {
        return Mono.just("");
    }

    @Override
    public Mono<Boolean> replace(String expected, String document) {
        return Mono.just(true);
    }
}

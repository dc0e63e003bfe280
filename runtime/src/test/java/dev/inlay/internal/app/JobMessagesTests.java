package dev.inlay.internal.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.Value;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JobMessagesTests {

    static Stream<Arguments> bodies() {
        return Stream.of(
                Arguments.of(StringValue.of("hello world"), "hello world"),
                Arguments.of(BytesValue.of(ByteString.copyFromUtf8("hello world")), "hello world"),
                Arguments.of(Value.newBuilder().setStringValue("true").build(), "\"true\""),
                Arguments.of(Value.newBuilder().setNumberValue(123).build(), "123"),
                Arguments.of(Value.newBuilder().setNumberValue(1.5).build(), "1.5"),
                Arguments.of(Int64Value.of(123), "\b{"));
    }

    @ParameterizedTest
    @MethodSource("bodies")
    void anApplicationWithHttpGetsTheContentOfAMessage(Message data, String body) {
        assertThat(JobMessages.body(JobMessages.data(Any.pack(data)))).isEqualTo(body.getBytes(StandardCharsets.UTF_8));
    }
}

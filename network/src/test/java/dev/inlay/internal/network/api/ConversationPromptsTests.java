package dev.inlay.internal.network.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.protocol.internal.api.DaprAiProtos.ConversationRequestAlpha2;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConversationPromptsTests {

    @Test
    void everyOptionReachesTheModelAndASchemaIsSortedAndKeepsItsIntegers() throws InvalidProtocolBufferException {
        String schema = """
                {"type":"object","properties":{"z":{"maxItems":5,"minimum":0.5},"a":{"enum":["\\"ä\\"",true,null]}}}""";
        String sorted = """
                {"properties":{"a":{"enum":["\\"ä\\"",true,null]},"z":{"maxItems":5,"minimum":0.5}},"type":"object"}""";
        ConversationRequestAlpha2.Builder source = ConversationRequestAlpha2.newBuilder();
        JsonFormat.parser().merge("""
                {"inputs": [{"messages": [{"ofSystem": {"content": [{"text": "be brief"}]}}]}],
                 "tools": [{"function": {"name": "find", "description": "Finds.", "parameters": %s}}], "toolChoice": "none",
                 "responseFormat": %<s, "temperature": 0, "promptCacheRetention": "3600s", "metadata": {"a": "b"}}
                """.formatted(schema), source);

        assertThat(ConversationPrompts.of(source.build()).request())
                .usingRecursiveComparison()
                .isEqualTo(ConversationRequest.of(ConversationMessage.system("be brief"))
                        .withTools(new ConversationTool("find", "Finds.", sorted))
                        .withToolChoice("none")
                        .withResponseSchema(sorted)
                        .withTemperature(0)
                        .withPromptCacheRetention(Duration.ofHours(1))
                        .withMetadata(Map.of("a", "b")));
    }

    @ParameterizedTest
    @CsvSource({"7, 7", "0,", "-1,", "4294967297, 2147483647"})
    void aLimitOfTokensAboveZeroReachesTheModel(long sent, Integer limit) throws InvalidProtocolBufferException {
        ConversationRequestAlpha2.Builder source = ConversationRequestAlpha2.newBuilder();
        JsonFormat.parser().merge("{\"maxTokens\": " + sent + "}", source);

        assertThat(ConversationPrompts.of(source.build()).request().maxTokens()).isEqualTo(limit);
    }
}

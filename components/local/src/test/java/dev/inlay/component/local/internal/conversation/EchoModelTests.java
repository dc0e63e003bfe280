package dev.inlay.component.local.internal.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.conversation.ConversationMessage;
import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.conversation.LanguageModelKit;
import org.junit.jupiter.api.Test;

/** The exact answers are in {@code conversation.wire}, which daprd passes too. */
class EchoModelTests extends LanguageModelKit {

    @Override
    protected LanguageModel createModel() {
        return TestManifest.of("conversation.echo").create(LanguageModel.class);
    }

    @Override
    protected boolean followsSchemas() {
        return false;
    }

    @Test
    void the_limit_of_tokens_cuts_the_answer_after_a_word() {
        ConversationResponse response = new EchoModel(2)
                .converse(ConversationRequest.of(ConversationMessage.user("one two three")))
                .block();

        assertThat(response.text()).isEqualTo("one two");
        assertThat(response.finishReason()).isEqualTo(ConversationResponse.LENGTH);
    }
}

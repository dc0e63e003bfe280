package dev.inlay.internal.support;

import dev.inlay.conversation.ConversationResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** For the calls that return only the text of an answer, and so cannot tell their caller that the text is incomplete. */
public final class PlainAnswers {

    private static final Logger LOG = LoggerFactory.getLogger(PlainAnswers.class);

    private PlainAnswers() {}

    /** An application may set maxTokens in order to shorten answers, so this is no failure. */
    public static String textOf(String component, ConversationResponse response) {
        if (response.finishReason().equals(ConversationResponse.LENGTH)) {
            LOG.warn(
                    "The limit of tokens has cut off an answer of the conversation component '{}' (cure: raise maxTokens, or read the"
                            + " finish reason, which converse() and the API v1.0-alpha2 return)",
                    component);
        }
        return response.text();
    }
}

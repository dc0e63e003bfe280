/**
 * Conversations with large language models (LLMs), such as those of OpenAI, Anthropic or Ollama.
 *
 * <p>Inject {@link dev.inlay.conversation.ConversationClient}, which the starter auto-configures. This call asks the
 * component {@code llm}:
 *
 * <pre>{@code
 * String summarize(String review) {
 *     return conversations.blocking().ask("llm", "Summarize in one sentence: " + review);
 * }
 * }</pre>
 *
 * <p>{@link dev.inlay.conversation.LanguageModel} is for the authors of new components. The guide is
 * {@code docs/conversation.md}.
 */
@NullMarked
package dev.inlay.conversation;

import org.jspecify.annotations.NullMarked;

/** Language models of OpenAI, and of services with the same API. */
@NullMarked
package dev.inlay.component.openai.internal;

import org.jspecify.annotations.NullMarked;

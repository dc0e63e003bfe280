/** Language models of Anthropic. */
@NullMarked
package dev.inlay.component.anthropic.internal;

import org.jspecify.annotations.NullMarked;

/** A binding that sends mail. */
@NullMarked
package dev.inlay.component.smtp.internal;

import org.jspecify.annotations.NullMarked;

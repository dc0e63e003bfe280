/** A binding that sends mail. */
@NullMarked
package dev.inlay.component.smtp;

import org.jspecify.annotations.NullMarked;

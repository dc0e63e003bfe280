/** The operating system user of a process. */
@NullMarked
package dev.inlay.process.internal.user;

import org.jspecify.annotations.NullMarked;

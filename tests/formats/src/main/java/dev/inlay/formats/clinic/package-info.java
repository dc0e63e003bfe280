/** An application that leaves a payload in each place where Inlay stores one. Its stored names must never change, because a fixture has them. */
@NullMarked
package dev.inlay.formats.clinic;

import org.jspecify.annotations.NullMarked;

/** Apart from the other large tables, whose workflows and actors an application in their package would find. */
@NullMarked
package dev.inlay.scale.tasks;

import org.jspecify.annotations.NullMarked;

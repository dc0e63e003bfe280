package dev.inlay.binding;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;

/** A binding. It implements {@link InputBinding}, {@link OutputBinding} or both. */
@ComponentCategory("bindings")
public interface BindingComponent extends Component {}

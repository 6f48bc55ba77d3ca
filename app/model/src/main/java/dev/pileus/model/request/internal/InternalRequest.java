package dev.pileus.model.request.internal;

import dev.pileus.model.request.Plannable;

/// The requests that the released `ChangeRequest` cannot permit. Plan files hold them in format 2.
public sealed interface InternalRequest extends Plannable
        permits CopyRequest, FieldEdit, IsoRequest, ResourceRequest {}

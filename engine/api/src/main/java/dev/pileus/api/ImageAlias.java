package dev.pileus.api;

/// A name for an image (contract 17).
///
/// @param target fingerprint of the image
/// @param type `container`
public record ImageAlias(String name, String description, String target, String type) {
    public ImageAlias {
        name = Absent.text(name);
        description = Absent.text(description);
        target = Absent.text(target);
        type = Absent.text(type);
    }

    /// Returns the writable fields of the alias, as the body of a `PUT`.
    public ImageAliasUpdate writable() {
        return new ImageAliasUpdate(description, target);
    }

    /// Body of `PUT /1.0/images/aliases/NAME`.
    ///
    /// @param target fingerprint, or a prefix of one
    public record ImageAliasUpdate(String description, String target) {
        public ImageAliasUpdate {
            description = Absent.text(description);
            target = Absent.text(target);
        }
    }
}

package dev.pileus.domain.images;

import dev.pileus.database.Reader;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberHooks;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Handles a member's image copies when it leaves. A joining member gets its copies from
/// [ImageCopies#repair].
public final class ImageMemberHooks implements MemberHooks {
    private final ImageCopies copies;

    public ImageMemberHooks(ImageCopies copies) {
        this.copies = copies;
    }

    @Override
    public void leave() {
        copies.leave();
    }

    @Override
    public void rescue(Member member) {
        copies.rescue(member);
    }

    @Override
    public Optional<String> remains(Reader reader, long member) {
        var only = new TreeSet<String>();
        ImageCopies.holders(reader)
                .forEach((fingerprint, holders) -> {
                    if (holders.equals(Set.of(member))) {
                        only.add(fingerprint);
                    }
                });
        return only.isEmpty()
                ? Optional.empty()
                : Optional.of("images: " + String.join(", ", only));
    }
}

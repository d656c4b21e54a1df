import protocol


class Member(protocol.Member):
    # self.chat lists the delivered posts, each with "text", "author", "deps".
    # self.delivered counts them by author, such as [2, 1, 0].
    # "deps" is the author's self.delivered just before writing the post,
    # so deps[author] is the post's number, from 0.
    # self.clock goes in every message, and the receiver calls self.merge.

    def on_start(self):
        super().on_start()
        # Regularly tell the others what you have.

    def resend(self, to, post):
        self.send(to, "post", text=post["text"], clock=self.clock, post=post)

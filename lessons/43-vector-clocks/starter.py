import protocol


class Member(protocol.Member):
    # self.chat       the delivered posts: {"text", "author", "deps"}
    # self.delivered  how many of them each author wrote, such as [2, 1, 0]
    # post["deps"]    the author's self.delivered just before writing it, so
    #                 post["deps"][post["author"]] is its number, from 0
    # self.clock      goes in every message; the receiver calls self.merge

    def on_start(self):
        super().on_start()
        # Regularly tell the others what you have.

    def resend(self, to, post):
        self.send(to, "post", text=post["text"], clock=self.clock, post=post)

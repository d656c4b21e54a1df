//! The simulated site's users, and the updates that they make to their profiles.

use std::fmt::{self, Display};

use faultline_sim::Stream;

/// A user, as an index into [`NAMES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct User(pub u16);

/// The first two send the first two requests of every run. The third is the hot key.
pub const NAMES: [&str; 156] = [
    "alexandra",
    "peter",
    "siddiqui",
    "mary",
    "tao",
    "lin",
    "carmen",
    "yusuf",
    "maya",
    "ruth",
    "raj",
    "ana",
    "ben",
    "chloe",
    "dmitri",
    "elif",
    "farah",
    "george",
    "hana",
    "ivan",
    "jada",
    "kofi",
    "leila",
    "marco",
    "nadia",
    "omar",
    "priya",
    "quentin",
    "rosa",
    "sam",
    "tomas",
    "uma",
    "victor",
    "wen",
    "ximena",
    "yara",
    "zoe",
    "aaron",
    "bella",
    "carlos",
    "diana",
    "emil",
    "fatima",
    "goran",
    "helen",
    "igor",
    "julia",
    "karim",
    "laura",
    "mehmet",
    "nina",
    "oscar",
    "paula",
    "qadir",
    "rita",
    "stefan",
    "tara",
    "ulrich",
    "vera",
    "walid",
    "xavier",
    "yuki",
    "zahra",
    "adam",
    "bianca",
    "chen",
    "dora",
    "eric",
    "flora",
    "gita",
    "hugo",
    "irene",
    "jonas",
    "katya",
    "liam",
    "mona",
    "noah",
    "olga",
    "pavel",
    "queenie",
    "robert",
    "sofia",
    "theo",
    "ursula",
    "vikram",
    "wanda",
    "xu",
    "yasmin",
    "zack",
    "agnes",
    "boris",
    "clara",
    "david",
    "emma",
    "felix",
    "greta",
    "hassan",
    "ines",
    "jack",
    "kira",
    "lucas",
    "mira",
    "nils",
    "odette",
    "pedro",
    "qi",
    "rachel",
    "simon",
    "tina",
    "umar",
    "valeria",
    "william",
    "xenia",
    "yosef",
    "zelda",
    "amir",
    "bruno",
    "cecilia",
    "dario",
    "esther",
    "frida",
    "gabriel",
    "heidi",
    "isaac",
    "joy",
    "kenji",
    "lena",
    "martin",
    "naomi",
    "otto",
    "petra",
    "quinn",
    "rafael",
    "sara",
    "timur",
    "una",
    "vincent",
    "wilma",
    "xandra",
    "yan",
    "zora",
    "abel",
    "berit",
    "cyrus",
    "delia",
    "edgar",
    "fiona",
    "gunnar",
    "holly",
    "ilias",
    "jasmin",
    "kurt",
    "lydia",
    "milo",
    "nora",
    "olaf",
];
/// The third user of [`NAMES`] makes more requests than anybody else.
pub const HOT_USER: User = User(2);

/// A profile's fields, each with its possible values.
const FIELDS: [(&str, [&str; 4]); 3] = [
    ("city", ["Lima", "Lagos", "Osaka", "Oslo"]),
    ("food", ["noodles", "plantains", "pancakes", "soup"]),
    ("music", ["jazz", "samba", "techno", "folk"]),
];
const COMMENTS: [&str; 4] = ["hello!", "what a day", "so true", "see you there"];

/// An update to a profile, which either replaces a field's value or adds a comment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Update {
    /// An index into `FIELDS`. One past the end means a comment.
    field: u8,
    word: u8,
}

impl User {
    /// Draws the user of request `number`, who is the hot user with probability `busiest_percent`.
    pub fn draw(number: u32, busiest_percent: f64, random: &mut Stream) -> Self {
        // Always make both draws, so that changing one request's user does not shift the later
        // ones.
        let is_busiest = random.percent(busiest_percent);
        let other = random.index(NAMES.len() - 1);
        match (number, is_busiest, User(other as u16)) {
            (1 | 2, ..) => User(number as u16 - 1),
            (_, true, _) => HOT_USER,
            (.., other) if other < HOT_USER => other,
            (.., other) => User(other.0 + 1),
        }
    }

    /// Finds a user by name, ignoring case.
    pub fn named(name: &str) -> Option<Self> {
        let index = NAMES
            .iter()
            .position(|known| known.eq_ignore_ascii_case(name));
        index.map(|index| User(index as u16))
    }
}

impl Display for User {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(NAMES[usize::from(self.0)])
    }
}

impl Update {
    pub fn draw(random: &mut Stream) -> Self {
        Self {
            field: random.index(FIELDS.len() + 1) as u8,
            word: random.index(4) as u8,
        }
    }
}

/// A user's profile as one database stores it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Profile {
    fields: [Option<u8>; FIELDS.len()],
    comments: Vec<u8>,
    /// How many updates it has had.
    pub updates: u32,
}

impl Profile {
    pub fn update(&mut self, update: Update) {
        self.updates += 1;
        match self.fields.get_mut(usize::from(update.field)) {
            Some(field) => *field = Some(update.word),
            None => self.comments.push(update.word),
        }
    }

    /// Each field with its value, and the comments.
    pub fn shown(&self) -> (Vec<(&'static str, &'static str)>, Vec<&'static str>) {
        let fields = FIELDS.iter().zip(self.fields);
        let fields =
            fields.filter_map(|((name, words), word)| Some((*name, words[usize::from(word?)])));
        let comments = self
            .comments
            .iter()
            .map(|word| COMMENTS[usize::from(*word)]);
        (fields.collect(), comments.collect())
    }
}

//! Messages, timers and commands that can be described.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Data, DeriveInput, Error, Expr, Fields, Ident, Path, Result, Variant};

pub(crate) fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let name = &input.ident;
    let options = Options::parse(input)?;
    let (mut labels, mut details) = (Vec::new(), Vec::new());
    match &input.data {
        Data::Enum(data) => {
            for variant in &data.variants {
                let ident = &variant.ident;
                labels.push(label(variant)?);
                details.extend(detail(&quote!(Self::#ident), &variant.fields, &options));
            }
        }
        Data::Struct(data) => {
            let label = name.to_string();
            labels.push(quote!(Self { .. } => #label));
            details.extend(detail(&quote!(Self), &data.fields, &options));
        }
        Data::Union(_) => return Err(Error::new_spanned(name, "a union cannot be described")),
    }
    let describe = (!details.is_empty()).then(|| {
        quote! {
            fn details(&self, field: &mut dyn FnMut(&str, &dyn ::std::fmt::Display)) {
                #[allow(unreachable_patterns)]
                match self {
                    #(#details,)*
                    _ => {}
                }
            }
        }
    });
    let fold = options.fold.map(|fold| {
        quote! {
            fn fold(&self, into: &mut ::faultline_sim::Fingerprint) {
                #fold(self, into);
            }
        }
    });
    Ok(quote! {
        impl ::faultline_sim::Payload for #name {
            #[allow(unused_variables)]
            fn label(&self) -> ::std::borrow::Cow<'static, str> {
                ::std::borrow::Cow::Borrowed(match self { #(#labels,)* })
            }
            #describe
            #fold
        }
    })
}

/// What stands in `#[payload(...)]` on the type.
#[derive(Default)]
struct Options {
    skip: Vec<Ident>,
    flatten: Vec<Ident>,
    fold: Option<Path>,
}

impl Options {
    fn parse(input: &DeriveInput) -> Result<Self> {
        let mut options = Self::default();
        for attribute in &input.attrs {
            if !attribute.path().is_ident("payload") {
                continue;
            }
            attribute.parse_nested_meta(|meta| {
                let fields = if meta.path.is_ident("skip") {
                    &mut options.skip
                } else if meta.path.is_ident("flatten") {
                    &mut options.flatten
                } else if meta.path.is_ident("fold") {
                    options.fold = Some(meta.value()?.parse()?);
                    return Ok(());
                } else {
                    return Err(meta.error("use skip, flatten or fold"));
                };
                meta.parse_nested_meta(|field| {
                    fields.push(field.path.require_ident()?.clone());
                    Ok(())
                })
            })?;
        }
        Ok(options)
    }
}

/// The arm that tells the label of a variant: its name, if no other is given.
fn label(variant: &Variant) -> Result<TokenStream> {
    let ident = &variant.ident;
    let name = ident.to_string();
    let mut arm = quote!(Self::#ident { .. } => #name);
    let attributes = variant.attrs.iter();
    for attribute in attributes.filter(|one| one.path().is_ident("payload")) {
        attribute.parse_nested_meta(|meta| {
            if !meta.path.is_ident("label") {
                return Err(meta.error("use label"));
            }
            let label: Expr = meta.value()?.parse()?;
            let fields = variant.fields.iter().filter_map(|one| one.ident.as_ref());
            arm = quote!(Self::#ident { #(#fields,)* } => #label);
            Ok(())
        })?;
    }
    Ok(arm)
}

/// The arm that tells the fields of a variant; none if it has none to tell.
fn detail(variant: &TokenStream, fields: &Fields, options: &Options) -> Option<TokenStream> {
    let fields = match fields {
        Fields::Named(fields) => fields,
        Fields::Unnamed(fields) if fields.unnamed.len() == 1 => {
            let inner = quote!(::faultline_sim::Payload::details(inner, field));
            return Some(quote!(#variant(inner) => #inner));
        }
        Fields::Unnamed(_) | Fields::Unit => return None,
    };
    let idents = fields.named.iter().filter_map(|field| field.ident.as_ref());
    let told: Vec<&Ident> = idents.filter(|one| !options.skip.contains(one)).collect();
    let tell = |ident: &&Ident| {
        let name = ident.to_string().replace("r#", "");
        match options.flatten.contains(ident) {
            true => quote!(::faultline_sim::Payload::details(#ident, field)),
            false => quote!(field(#name, #ident)),
        }
    };
    let details = told.iter().map(tell);
    let arm = quote!(#variant { #(#told,)* .. } => { #(#details;)* });
    (!told.is_empty()).then_some(arm)
}
